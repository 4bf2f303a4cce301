import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { Listener } from './listeners.js';
import { withoutUnusedNfsHelpers } from './nfs-helpers.js';

const LISTENERS: Listener[] = [
  { protocol: 'tcp', address: '*', port: 111, programs: ['rpcbind', 'systemd'], isOfRoot: true },
  { protocol: 'udp', address: '*', port: 161, programs: ['snmpd'], isOfRoot: true },
];

it.each([
  ['only mounts NFS 4', {}, 'nfs4', [161]],
  ['serves NFS 4', { threads: 16, versions: '-3 +4 -4.0 +4.1 +4.2' }, 'nfs4', [161]],
  ['is a standby', { threads: 0, versions: '+3 +4 +4.1 +4.2' }, 'nfs4', [161]],
  ['serves NFS 3', { threads: 8, versions: '+3 +4 +4.1 +4.2' }, 'nfs4', [111, 161]],
  ['mounts NFS 3', {}, 'nfs', [111, 161]],
])('lists the listeners that matter on a node that %s', async (_, server, mountType, ports) => {
  const proc = await mkdtemp(join(tmpdir(), 'proc-'));
  onTestFinished(() => rm(proc, { recursive: true }));
  for (const directory of ['self', 'fs/nfsd']) await mkdir(join(proc, directory), { recursive: true });
  await writeFile(join(proc, 'self/mountinfo'), `40 25 0:45 / /mnt rw shared:1 - ${mountType} 192.0.2.1:/data rw\n`);
  for (const [name, value] of Object.entries(server))
    await writeFile(join(proc, 'fs/nfsd', name), `${String(value)}\n`);
  expect((await withoutUnusedNfsHelpers(LISTENERS, proc)).map(({ port }) => port)).toEqual(ports);
});
