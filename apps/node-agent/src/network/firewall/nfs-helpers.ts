import { readFile } from 'node:fs/promises';
import { parseMounts } from '#libs/storage';
import type { Listener } from './listeners.js';

/** Debian starts these with NFS, but other hosts need them only for version 3, which the cluster does not use. */
const NFS3_HELPERS = new Set(['rpcbind', 'rpc.statd', 'rpc.mountd']);

/** Leaves out the helpers of NFS 3, unless this node serves or mounts that version. */
export async function withoutUnusedNfsHelpers(listeners: readonly Listener[], proc = '/proc'): Promise<Listener[]> {
  const servedVersions = await readFile(`${proc}/fs/nfsd/versions`, 'utf8').catch(() => '');
  const mounts = parseMounts(await readFile(`${proc}/self/mountinfo`, 'utf8'));
  const usesNfs3 = servedVersions.includes('+3') || mounts.some(({ type }) => type === 'nfs');
  return listeners.filter(({ programs }) => usesNfs3 || !programs.some((name) => NFS3_HELPERS.has(name)));
}
