import { dirname } from 'node:path';
import { freshMount, mountAt } from '#libs/storage';
import { readMounts } from './linux-mounts.js';

/**
 * A shell script that runs mount(8) for each group of six arguments before `--`, and then executes the command after
 * it.
 */
const MOUNT_AND_GO =
  'while [ "$1" != -- ]; do mount "$1" "$2" "$3" "$4" "$5" "$6" || exit 1; shift 6; done; shift; exec "$@"';

/**
 * Returns a command prefix that makes the command see site directories as they are on their NFS servers now. This node
 * caches directory contents for up to a minute, and would miss what other nodes wrote. The extra mounts are private to
 * the command and end with it.
 */
export async function freshViewOf(folders: readonly string[]): Promise<string[]> {
  const mounts = await readMounts();
  const stores = new Set(folders.map((folder) => dirname(folder)));
  const fresh = [...stores].flatMap((store) => {
    const mount = mountAt(mounts, store);
    return mount === undefined ? [] : (freshMount(mount) ?? []);
  });
  if (fresh.length === 0) return [];
  // In a private namespace, the command would keep a store mounted after this node has given it up.
  return ['unshare', '--mount', '--propagation', 'slave', '--', '/bin/sh', '-c', MOUNT_AND_GO, 'sh', ...fresh, '--'];
}
