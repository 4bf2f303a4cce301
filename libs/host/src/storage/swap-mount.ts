import { DomainError } from '#libs/errors';
import type { HostCommand } from '../command/command-runner.js';
import { embedFile } from '../files/embed-file.js';
import { ARCHITECTURES, isKnownArchitecture, REFUSED_CALLS } from '../sandbox/system-call-numbers.js';

const SCRIPT = embedFile(import.meta.url, './swap-mount.pl');

/** Returns the command that moves the mount at `from` to `target`. Files that are open on the old mount stay usable. */
export function swapMountCommand(from: string, target: string): HostCommand {
  const { arch } = process;
  if (!isKnownArchitecture(arch)) throw new DomainError('unavailable', `A mount cannot be replaced on ${arch}.`);
  const umount2 = REFUSED_CALLS.umount2[ARCHITECTURES[arch].column];
  return { program: 'perl', args: ['-e', SCRIPT, '--', String(umount2), from, target] };
}
