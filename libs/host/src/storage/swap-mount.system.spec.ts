import { execFileSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import { describe, expect, it } from 'vitest';
import { swapMountCommand } from './swap-mount.js';

/** Runs a script with an old mount at `store`, among shared mounts as under systemd. `"$@"` swaps in `next`. */
function runOnHost(script: string): string {
  const { program, args } = swapMountCommand('next', 'store');
  const prepare = `mount -t tmpfs tmpfs "$PWD"; cd "$PWD"; mount --make-rshared /
    mkdir store next; mount -t tmpfs old store; echo old > store/page`;
  return execFileSync('unshare', ['--mount', 'sh', '-ec', `${prepare}; ${script}`, 'sh', program, ...args], {
    cwd: tmpdir(),
    encoding: 'utf8',
    env: { PATH: process.env.PATH },
  });
}

describe.runIf(process.getuid?.() === 0)(swapMountCommand.name, () => {
  it('leaves only the new mount with its options, and keeps open files usable', () => {
    const script = `mount -t tmpfs -o nosuid,nodev,noatime new next; echo new > next/page; exec 3< store/page
      "$@"; cat store/page - <&3; findmnt -rn -o SOURCE,VFS-OPTIONS,PROPAGATION "$PWD/store"; ls`;
    expect(runOnHost(script)).toBe('new\nold\nnew rw,nosuid,nodev,noatime shared\nstore\n');
  });

  it('keeps the old mount if there is no new one', () => {
    expect(runOnHost('"$@" 2>&1 || cat store/page')).toBe('umount next: Invalid argument\nold\n');
  });
});
