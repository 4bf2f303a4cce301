import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { MachineSpec } from '../../../../lab/src/index.js';

export const DISK = '/var/lib/directorate';
export const MIB = 1024 ** 2;

/** An empty disk for a storage node's images and its agent's directory. */
export function filerDisk(stateDir: string, name: string): NonNullable<MachineSpec['disk']> {
  const file = join(stateDir, `${name}.disk`);
  rmSync(file, { force: true });
  execFileSync('/sbin/mkfs.ext4', ['-q', file, '1G']);
  return { file, mountPoint: DISK };
}
