import { totalmem } from 'node:os';
import { dirname } from 'node:path';
import { fault, type Finding, good, warning } from '#libs/errors';
import { storageSpace } from '../../fleet/cluster/storage-space.js';

const NODE_MAJOR = 26;
const GIB = 1024 ** 3;
const MEMORY_GIB = 1;
const DISK_GIB = { needed: 1, wanted: 5 };

export function checkNode(version = process.versions.node): Finding {
  if (Number.parseInt(version, 10) >= NODE_MAJOR) return good('Node.js', version);
  return fault('Node.js', {
    found: `${version} is older than ${NODE_MAJOR}`,
    effect: 'The manager does not start.',
    mend: 'Install the package directorate-runtime, which contains a newer version.',
  });
}

export function checkMemory(bytes = totalmem()): Finding {
  const found = `${(bytes / GIB).toFixed(1)} GiB`;
  if (bytes >= MEMORY_GIB * GIB) return good('Memory', found);
  return warning('Memory', {
    found,
    effect: 'The manager, PostgreSQL and Redis need 1 GiB together; the kernel may kill one of them.',
    mend: 'Add memory to this host.',
  });
}

/**
 * Checks the free space for a directory. If the directory does not exist yet, its nearest existing parent is measured.
 */
export async function checkDisk(what: string, directory: string): Promise<Finding> {
  let place = directory;
  let space = await storageSpace(place);
  while (space === null && place !== '/') {
    place = dirname(place);
    space = await storageSpace(place);
  }
  if (space === null) return good(what, 'the free space is unknown');
  const free = space.freeBytes / GIB;
  const found = `${free.toFixed(1)} GiB free at ${directory}`;
  if (free >= DISK_GIB.wanted) return good(what, found);
  const trouble = { found, mend: 'Free up space, or move the directory to a larger disk.' };
  if (free >= DISK_GIB.needed) return warning(what, { ...trouble, effect: 'Statistics and backups may fill it.' });
  return fault(what, { ...trouble, effect: 'When the disk is full, PostgreSQL stops, and so does the manager.' });
}
