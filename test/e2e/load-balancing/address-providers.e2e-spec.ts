import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { Transactor } from '../../../apps/manager/src/platform/database/transactor.js';
import { listCommands } from '../../shared/guides.js';
import { TestCluster } from '../harness/cluster.js';
import { queueTls } from '../harness/queue-tls.js';
import { SharingDirectors } from '../harness/sharing-directors.js';
import { runCli } from '../redundancy/command-line.js';

const VIRTUAL_IP = '198.51.100.7';
/** The directors of this test have no agent, so nothing calls it. */
const ENDPOINT = 'http://127.0.0.1:9';
const SECRET = 'a password for tests only';

let cluster: TestCluster;
let pair: SharingDirectors;

const cli = (line: string, status = 0): Promise<string> => runCli(cluster.manager, cluster.stores, line, status);

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  pair = await SharingDirectors.join(cluster.manager, cluster.stores, VIRTUAL_IP);
  await cluster.setUp();
  await cli('login');
  for (const { command } of listCommands('address-providers.md')) {
    const line = command.replace('directorate ', '').replaceAll("'", '');
    await cli(line.includes(' add ') ? `${line} --endpoint ${ENDPOINT}` : line);
  }
});
afterAll(async () => {
  await pair.leave();
  await cluster.stop();
});

it('stores the secret encrypted, and sends it only to the nodes that may hold the address', async () => {
  const { admin, manager } = cluster;
  const secretAt = ({ state }: typeof pair.first) =>
    state?.sections?.addressProviders?.find(({ name }) => name === 'hetzner')?.secret;
  await expect.poll(() => [pair.first, pair.second].map(secretAt)).toEqual([SECRET, SECRET]);
  await admin.post('/addresses', { spec: { address: VIRTUAL_IP, prefixLength: 24 } });
  const spec = { protocol: 'tcp', address: VIRTUAL_IP, port: 80, directorIds: [pair.first.machine.id] };
  expect((await admin.post('/virtual-services', { name: 'web', spec })).status).toBe(202);
  await expect.poll(() => [pair.first, pair.second].map(secretAt)).toEqual([SECRET, undefined]);
  expect(pair.first.state?.addresses).toMatchObject([
    { address: VIRTUAL_IP, prefixLength: 32, uplinkIp: pair.first.address },
  ]);
  const { reader } = manager.app.get(Transactor, { strict: false });
  for (const table of ['address_provider', 'machine_state', 'command', 'configuration_change'])
    expect(JSON.stringify(await reader.query(`SELECT * FROM ${table}`))).not.toContain(SECRET);
});

it('exports and applies providers without their secrets', async () => {
  const file = join(cluster.stores.dir, 'cluster.yaml');
  const exported = await cli('export');
  expect(exported).not.toContain(SECRET);
  await writeFile(file, exported.replace('203.0.113.9', '203.0.113.10'));
  await cli(`apply -f ${file} --yes`);
  const { items } = (await cluster.admin.get('/address-providers?q=robot')).body as {
    items: Schemas['AddressProviderView'][];
  };
  expect(items).toMatchObject([
    { spec: { addresses: ['203.0.113.10', '2001:db8:5::/64'], secret: null }, status: { state: 'unknown' } },
  ]);
});

it.each([
  [{ program: '../move-ip' }, 'without a directory'],
  [{ program: '' }, 'is needed with the type program'],
  [{ addresses: ['floating-1'] }, 'must be an IP address'],
  [{ addresses: ['2001:db8:5::9'] }, 'the provider robot already moves'],
  [{ addresses: ['10.77.0.11'] }, 'director-1 has 10.77.0.11 in its own network configuration'],
  [{ type: 'hetzner-cloud' }, 'is needed with the type hetzner-cloud'],
  [{ type: 'hetzner-cloud', secret: 'x', endpoint: 'http://api.invalid' }, 'must use https'],
  [{ type: 'hetzner-robot', secret: 'x', login: '#ws+AbCdEfGh' }, 'share a rate limit'],
])('refuses %j', async (change, reason) => {
  const spec = { type: 'program', program: 'move-ip', addresses: ['198.51.100.99'], endpoint: ENDPOINT, ...change };
  expect((await cluster.admin.post('/address-providers', { name: 'new', spec })).text).toContain(reason);
});

it('sends a stored secret to no new endpoint', async () => {
  const { items } = (await cluster.admin.get('/address-providers?q=hetzner')).body as { items: { id: string }[] };
  const answer = await cluster.admin.patch(`/address-providers/${items[0]?.id ?? ''}`, {
    spec: { endpoint: `${ENDPOINT}/other` },
  });
  expect(answer.text).toContain('must be given again');
});
