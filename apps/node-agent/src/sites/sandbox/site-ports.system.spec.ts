import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { ulid } from 'ulid';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import type { DocumentSections } from '#libs/contracts';
import { SITE_UIDS } from '#libs/domain';
import { type CommandRunner, SpawnRunner } from '#libs/host';
import { systemClock } from '../../shared/clock.js';
import { StateDirectory } from '../../shared/state-directory.js';
import { KEPT_PORTS_FILE } from './kept-ports.js';
import { SitePortsPart } from './site-ports.part.js';

const [NODE, OTHERS] = [`site-ports-${process.pid}a`, `site-ports-${process.pid}b`];
const SITE = SITE_UIDS.first;
const [MEMBER, MEMBER6, NFS_SERVER, STRANGER] = ['10.98.0.3', 'fd98::3', '10.98.0.4', '10.98.0.5'];
const SECTIONS: DocumentSections = {
  sites: {
    served: [{ id: ulid(), user: 'shop', uid: SITE, store: 's1', domains: [], state: 'active', php: true, tls: null }],
  },
  clusterPorts: { addresses: [MEMBER, '10.98.0.2/31', 'fd98::1/64'], ports: [7443] },
  mounts: [
    { id: ulid(), name: 's1', source: { kind: 'nfs', servers: [NFS_SERVER], path: '/s1', version: '4.2', fsid: null } },
  ],
};
const CLOSED = [
  'TCP:127.0.0.1:7443',
  'TCP:[::1]:2049',
  'TCP:127.91.1.1:591',
  `TCP:${MEMBER}:7443`,
  `TCP:[${MEMBER6}]:2049`,
  `TCP:[::ffff:${MEMBER}]:2049`,
  `UDP:${MEMBER}:111`,
  `TCP:${NFS_SERVER}:2049`,
];
const OPEN = [`TCP:${MEMBER}:7406`, `TCP:${NFS_SERVER}:7443`, `TCP:${STRANGER}:7443`, `TCP:${STRANGER}:2049`];

const ip = (line: string) => promisify(execFile)('ip', line.split(' '));
const socat = (namespace: string, uid: number, line: string) =>
  spawn('ip', `netns exec ${namespace} setpriv --reuid=${uid} socat ${line}`.split(' '));
const inNode: CommandRunner = {
  run: ({ program, args, ...rest }) =>
    new SpawnRunner().run({ ...rest, program: 'ip', args: ['netns', 'exec', NODE, program, ...args] }),
};

/** Returns the targets that echo a byte. A blocked client must fail at once, because this waits for it. */
async function listReached(uid: number, targets: readonly string[]): Promise<string[]> {
  const answers = targets.map(async (target) => {
    const client = socat(NODE, uid, `- ${target}`);
    client.stdin.on('error', () => undefined).write('x');
    const [first] = (await Promise.race([once(client.stdout, 'data'), once(client, 'close')])) as unknown[];
    client.kill();
    return Buffer.isBuffer(first) ? [target] : [];
  });
  return (await Promise.all(answers)).flat();
}

describe(SitePortsPart.name, { timeout: 60_000 }, () => {
  const servers: ChildProcess[] = [];
  const warn = vi.fn();
  let directory: StateDirectory;
  const startPart = () => new SitePortsPart({ commands: inNode, directory, clock: systemClock, log: { warn } });
  const waitUntilReached = (uid: number, targets: readonly string[]) =>
    expect.poll(() => listReached(uid, targets), { timeout: 30_000 }).toEqual(targets);

  beforeAll(async () => {
    directory = new StateDirectory(await mkdtemp(join(tmpdir(), 'directorate-site-ports-')));
    for (const namespace of [NODE, OTHERS]) await ip(`netns add ${namespace}`);
    await ip(`-n ${NODE} link add eth0 type veth peer name eth0 netns ${OTHERS}`);
    const addresses = { [NODE]: ['10.98.0.2', 'fd98::2'], [OTHERS]: [MEMBER, MEMBER6, NFS_SERVER, STRANGER] };
    for (const [namespace, own] of Object.entries(addresses)) {
      for (const device of ['lo', 'eth0']) await ip(`-n ${namespace} link set ${device} up`);
      for (const address of own)
        await ip(`-n ${namespace} addr add ${address}/${address.includes(':') ? '64 nodad' : '24'} dev eth0`);
      for (const port of [591, 2049, 7406, 7443]) servers.push(socat(namespace, 0, `TCP6-LISTEN:${port},fork PIPE`));
    }
    servers.push(socat(OTHERS, 0, '-T 5 UDP6-RECVFROM:111,fork PIPE'));
  }, 60_000);

  afterAll(async () => {
    for (const server of servers) server.kill();
    for (const namespace of [NODE, OTHERS]) await ip(`netns del ${namespace}`);
    await rm(directory.path, { recursive: true });
  });

  it('closes the internal ports of the cluster to sites, and nothing else', async () => {
    await waitUntilReached(SITE, [...CLOSED, ...OPEN]);
    expect((await startPart().reconcile({ sections: SECTIONS })).failures).toEqual([]);
    expect(await listReached(SITE, [...CLOSED, ...OPEN])).toEqual(OPEN);
    expect(await listReached(0, CLOSED)).toEqual(CLOSED);
  });

  it('opens them again when the node has no site', async () => {
    await startPart().reconcile(null);
    expect(await listReached(SITE, CLOSED)).toEqual(CLOSED);
  });

  describe('with closed local ports', () => {
    const NEIGHBOUR = SITE + 1;
    const onEachAddress = (port: number): string[] =>
      ['127.0.0.1', '[::1]', '10.98.0.2', '[fd98::2]'].map((address) => `TCP:${address}:${port}`);
    const [ADMIN, OWN, PAGES] = [
      [...onEachAddress(5432), 'UDP:127.0.0.1:11211'],
      onEachAddress(6379),
      onEachAddress(80),
    ];
    const ALL = [...ADMIN, ...OWN, ...PAGES, `TCP:${STRANGER}:7443`];
    const close = async (...ports: number[]) => {
      const open = [
        { protocol: 'tcp' as const, ports: ports.map((port) => ({ from: port, to: port })), destinations: [] },
      ];
      const sections = { ...SECTIONS, clusterPorts: { addresses: [MEMBER], ports: [], open } };
      expect((await startPart().reconcile({ sections })).failures).toEqual([]);
    };

    beforeAll(async () => {
      for (const port of [80, 5432]) servers.push(socat(NODE, 0, `TCP6-LISTEN:${port},backlog=64,fork PIPE`));
      servers.push(socat(NODE, 0, '-T 5 UDP6-RECVFROM:11211,fork PIPE'));
      servers.push(socat(NODE, SITE, 'TCP6-LISTEN:6379,backlog=64,fork PIPE'));
      await vi.waitUntil(async () => (await listReached(NEIGHBOUR, ALL)).length === ALL.length, 50_000);
    }, 60_000);
    afterAll(() => startPart().reconcile(null));

    it("keeps a site from the admin's servers and from other sites, but not from its own", async () => {
      await close(80);
      expect(await listReached(SITE, ALL)).toEqual([...OWN, ...PAGES, `TCP:${STRANGER}:7443`]);
      expect(await listReached(NEIGHBOUR, ALL)).toEqual([...PAGES, `TCP:${STRANGER}:7443`]);
      expect(await listReached(0, ALL)).toEqual(ALL);
    });

    it("does not refuse another user's connection from the port that a site has just tried", async () => {
      const target = 'TCP:127.0.0.1:5432,sourceport=20001,reuseaddr';
      expect([await listReached(SITE, [target]), await listReached(0, [target])]).toEqual([[], [target]]);
    });

    it('does not take the traffic in its sets for a change by another program', async () => {
      let nowMs = 0;
      const clock = { ...systemClock, monotonicMs: () => (nowMs += 60_000) };
      const part = new SitePortsPart({ commands: inNode, directory, clock, log: { warn } });
      const sections = { ...SECTIONS, clusterPorts: { addresses: [], ports: [], open: [] } };
      await part.reconcile({ sections });
      await listReached(SITE, onEachAddress(5432));
      expect((await part.reconcile({ sections })).steps).toEqual([]);
    });

    it('opens the port that the admin names', async () => {
      await close(80, 5432);
      expect(await listReached(NEIGHBOUR, [...ADMIN, ...OWN])).toEqual(onEachAddress(5432));
    });

    it("keeps the admin's servers open through an upgrade, until the admin closes them", async () => {
      await rm(directory.path, { recursive: true });
      await directory.prepare();
      await startPart().reconcile({ sections: SECTIONS });
      await close(80);
      expect(await listReached(NEIGHBOUR, [...ADMIN, ...OWN])).toEqual(ADMIN);
      await directory.remove(KEPT_PORTS_FILE);
      await close(80);
      expect(await listReached(NEIGHBOUR, ADMIN)).toEqual([]);
    });
  });

  it('kills a process of a site that listens on a port of the cluster, and no other', async () => {
    const [squatter, own] = [
      socat(NODE, SITE, 'TCP-LISTEN:2222,fork PIPE'),
      socat(NODE, SITE, 'TCP-LISTEN:3000,fork PIPE'),
    ];
    servers.push(squatter, own);
    await waitUntilReached(0, ['TCP:127.0.0.1:2222', 'TCP:127.0.0.1:3000']);
    const exit = once(squatter, 'exit');
    await startPart().reconcile({ sections: SECTIONS });
    expect(await exit).toEqual([null, 'SIGKILL']);
    expect(warn).toHaveBeenCalledWith(expect.any(String), { port: 2222, uid: SITE, pid: squatter.pid });
    expect(await listReached(SITE, ['TCP:127.0.0.1:3000', ...OPEN])).toEqual(['TCP:127.0.0.1:3000', ...OPEN]);
  });
});
