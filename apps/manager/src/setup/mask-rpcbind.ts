import { readFile } from 'node:fs/promises';
import type { Site } from '../installation/site.js';
import { systemctl, unitState } from '../installation/units.js';
import type { PrintLine } from './print-line.js';

const UNITS = ['rpcbind.socket', 'rpcbind.service'];
/** The numbers of rpcbind itself, and of the programs that Debian starts with NFS: nfs, mountd, lockd, statd, nfs_acl. */
const NFS_PROGRAMS = new Set(['100000', '100003', '100005', '100021', '100024', '100227']);

/**
 * Debian starts rpcbind with NFS, and it amplifies UDP floods. Stores use NFS 4, which does not need it. Call this once
 * the store is ready, because the NFS server's default settings do need it.
 */
export async function maskRpcbind(site: Site, print: PrintLine, mountTable = '/proc/self/mounts'): Promise<void> {
  if ((await unitState(site, 'rpcbind.socket')) !== 'active') return;
  const listing = await site.commands.run({ program: 'rpcinfo', args: ['-p'] }).catch(() => null);
  const programs = [...(listing?.stdout ?? '').matchAll(/^ *(\d+) /gm)].map(([, number = '']) => number);
  const mountsNfs3 = /^\S+ \S+ nfs /m.test(await readFile(mountTable, 'utf8'));
  if (listing === null || mountsNfs3 || programs.some((number) => !NFS_PROGRAMS.has(number))) return;
  await systemctl(site, 'stop', 'rpc-statd.service', ...UNITS);
  await systemctl(site, 'mask', ...UNITS);
  print('rpcbind       masked, because nothing on this host needs it');
}
