import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { deriveKnockToken } from '#libs/pki';
import { refuseSurvivors } from './survivors.js';

async function listenForKnocks(): Promise<{ port: number; tokens: string[] }> {
  const tokens: string[] = [];
  const socket = createSocket('udp4').on('message', (token) => tokens.push(token.toString('hex')));
  await once(socket.bind(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void socket.close());
  return { port: socket.address().port, tokens };
}

it('knocks at the firewalls of the manager and the nodes, which do not know this host', async () => {
  const stateDir = await mkdtemp(join(tmpdir(), 'directorate-survivors-'));
  onTestFinished(() => rm(stateDir, { recursive: true }));
  await mkdir(join(stateDir, 'pki'));
  await writeFile(join(stateDir, 'pki', 'ca.pem'), '');
  const [queue, agent] = [await listenForKnocks(), await listenForKnocks()];
  const addresses = [{ address: '127.0.0.1', prefixLength: 8 }];
  const nodes = [
    { id: '01K0C0NTRACT0F8T0RAGE00001', name: 'one', addresses, agentPort: agent.port, redisHash: 'first' },
    { id: '01K0C0NTRACT0F8T0RAGE00002', name: 'two', addresses: [], agentPort: agent.port, redisHash: 'second' },
  ];
  const cluster = { id: '01K0C0NTRACT0F8T0RAGE00000', quorumIp: '127.0.0.1', nodes };
  await refuseSurvivors(cluster, null, { stateDir, redisTlsPort: queue.port });
  await expect.poll(() => agent.tokens).toEqual([deriveKnockToken('first')]);
  await expect.poll(() => queue.tokens.toSorted()).toEqual(['first', 'second'].map(deriveKnockToken).toSorted());
});
