import { readFile } from 'node:fs/promises';
import { parseMounts } from '#libs/storage';
import type { Listener } from './listeners.js';

/** Debian starts these with NFS, but other hosts need them only for version 3, which the cluster does not use. */
const NFS3_HELPERS = new Set(['rpcbind', 'rpc.statd', 'rpc.mountd']);

export const isNfsHelper = ({ programs }: Listener): boolean => programs.some((name) => NFS3_HELPERS.has(name));

/** Leaves out the helpers of NFS 3, unless this node serves or mounts that version. */
export async function withoutUnusedNfsHelpers(listeners: readonly Listener[], proc = '/proc'): Promise<Listener[]> {
  const readSetting = (name: string): Promise<string> => readFile(`${proc}/fs/nfsd/${name}`, 'utf8').catch(() => '');
  // A server that is not running, as on a store's standby, lists the kernel's default versions.
  const servesNfs3 = Number(await readSetting('threads')) > 0 && (await readSetting('versions')).includes('+3');
  const mounts = parseMounts(await readFile(`${proc}/self/mountinfo`, 'utf8'));
  const usesNfs3 = servesNfs3 || mounts.some(({ type }) => type === 'nfs');
  return listeners.filter((listener) => usesNfs3 || !isNfsHelper(listener));
}
