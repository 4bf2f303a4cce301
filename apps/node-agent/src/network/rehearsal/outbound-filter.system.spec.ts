import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { SITE_UIDS } from '#libs/domain';
import { type CommandRunner, SpawnRunner } from '#libs/host';
import { StateDirectory } from '../../shared/state-directory.js';
import { OutboundFilterPart } from './outbound-filter.part.js';

const [NODE, OUTSIDE] = [`rehearsal-${process.pid}a`, `rehearsal-${process.pid}b`];
const [SITE, SERVICE] = [SITE_UIDS.first, 65_534];
const REHEARSAL = { sections: { rehearsal: true } } as const;
const OUTSIDE_TARGETS = ['TCP:10.97.0.3:2525', 'TCP:[fd97::3]:2525', 'UDP:10.97.0.3:2525', 'UDP:[fd97::3]:2525'];
const NODE_TARGETS = ['TCP:10.97.0.2:2525', 'TCP:[fd97::2]:2525', 'UDP:10.97.0.2:2525'];

const ip = (line: string) => promisify(execFile)('ip', line.split(' '));
const socatAs = (namespace: string, uid: number): string => `netns exec ${namespace} setpriv --reuid=${uid} socat`;
const inNode: CommandRunner = {
  run: ({ program, args, ...rest }) =>
    new SpawnRunner().run({ ...rest, program: 'ip', args: ['netns', 'exec', NODE, program, ...args] }),
};

/** Returns the targets that echo a byte. A blocked client must fail at once, because this waits for it. */
async function listReached(namespace: string, uid: number, targets: readonly string[]): Promise<string[]> {
  const reached = [];
  for (const target of targets) {
    const client = spawn('ip', `${socatAs(namespace, uid)} - ${target}`.split(' '));
    client.stdin.on('error', () => undefined).write('x');
    const [first] = (await Promise.race([once(client.stdout, 'data'), once(client, 'close')])) as unknown[];
    client.kill();
    if (Buffer.isBuffer(first)) reached.push(target);
  }
  return reached;
}

describe(OutboundFilterPart.name, () => {
  const servers: ChildProcess[] = [];
  let directory: StateDirectory;
  const startPart = () => new OutboundFilterPart(inNode, directory);

  beforeAll(async () => {
    directory = new StateDirectory(await mkdtemp(join(tmpdir(), 'directorate-rehearsal-')));
    for (const namespace of [NODE, OUTSIDE]) await ip(`netns add ${namespace}`);
    await ip(`-n ${NODE} link add eth0 type veth peer name eth0 netns ${OUTSIDE}`);
    for (const [index, namespace] of [NODE, OUTSIDE].entries()) {
      for (const device of ['lo', 'eth0']) await ip(`-n ${namespace} link set ${device} up`);
      await ip(`-n ${namespace} addr add 10.97.0.${index + 2}/24 dev eth0`);
      await ip(`-n ${namespace} addr add fd97::${index + 2}/64 dev eth0 nodad`);
      for (const kind of ['TCP6-LISTEN', 'UDP6-RECVFROM']) {
        servers.push(spawn('ip', `${socatAs(namespace, SITE)} -T 5 ${kind}:2525,fork PIPE`.split(' ')));
      }
    }
    const all = [...OUTSIDE_TARGETS, ...NODE_TARGETS];
    await vi.waitUntil(async () => (await listReached(NODE, SITE, all)).length === all.length, 20_000);
  });

  afterAll(async () => {
    for (const server of servers) server.kill();
    for (const namespace of [NODE, OUTSIDE]) await ip(`netns del ${namespace}`);
    await rm(directory.path, { recursive: true });
  });

  it('keeps sites and services from other hosts, but not root', async () => {
    await startPart().reconcile(REHEARSAL);
    expect(await listReached(NODE, SITE, OUTSIDE_TARGETS)).toEqual([]);
    expect(await listReached(NODE, SERVICE, OUTSIDE_TARGETS)).toEqual([]);
    expect(await listReached(NODE, 0, OUTSIDE_TARGETS)).toEqual(OUTSIDE_TARGETS);
  });

  it('lets the node answer visitors and its own sites', async () => {
    await startPart().reconcile(REHEARSAL);
    for (const namespace of [NODE, OUTSIDE]) await ip(`-n ${namespace} neighbour flush all`);
    expect(await listReached(OUTSIDE, SITE, NODE_TARGETS)).toEqual(NODE_TARGETS);
    expect(await listReached(NODE, SITE, NODE_TARGETS)).toEqual(NODE_TARGETS);
  });

  it('restores its rules after a reload of the firewall', async () => {
    const part = startPart();
    await part.reconcile(REHEARSAL);
    expect((await part.reconcile(REHEARSAL)).steps).toEqual([]);
    await ip(`netns exec ${NODE} nft flush ruleset`);
    await part.reconcile(REHEARSAL);
    expect(await listReached(NODE, SITE, OUTSIDE_TARGETS)).toEqual([]);
  });

  it('keeps its rules until the node belongs to a real cluster', async () => {
    await startPart().reconcile(REHEARSAL);
    await startPart().reconcile(null);
    expect(await listReached(NODE, SITE, OUTSIDE_TARGETS)).toEqual([]);
    await startPart().reconcile({});
    expect(await listReached(NODE, SITE, OUTSIDE_TARGETS)).toEqual(OUTSIDE_TARGETS);
  });
});
