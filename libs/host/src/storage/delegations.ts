import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { isAtLeast } from '../ipvs/ipvs-modules.js';

const WRITE_DELEGATIONS_SINCE = [6, 6] as const;
const LEASES = '/proc/sys/fs/leases-enable';

/**
 * Keeps the NFS server from granting write delegations until the next boot. With them, nodes that appended to one file
 * under a lock overwrote each other's lines after reclaiming their locks. The only switch is the one for all file
 * leases, which also ends read delegations, so it is left alone on kernels that grant no write delegations.
 */
export async function preventWriteDelegations(kernelRelease: string, switchPath = LEASES): Promise<void> {
  if (isAtLeast(kernelRelease, WRITE_DELEGATIONS_SINCE)) await writeFile(switchPath, '0\n');
}

const DIRECTORY_DELEGATIONS = '/sys/module/nfsv4/parameters/directory_delegations';

/**
 * Keeps the NFS client from asking for directory delegations until the next boot. The server refuses that request to
 * whoever may not list the directory, and the whole lookup then fails. Neither root nor nginx may list a site's home.
 */
export async function preventDirectoryDelegations(switchPath = DIRECTORY_DELEGATIONS): Promise<void> {
  // Older kernels have neither the feature nor the switch.
  if (existsSync(switchPath)) await writeFile(switchPath, 'N\n');
}
