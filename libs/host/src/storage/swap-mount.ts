import { arch } from 'node:os';
import type { HostCommand } from '../command/command-runner.js';
import { embedFile } from '../files/embed-file.js';

const SCRIPT = embedFile(import.meta.url, './swap-mount.pl');
/** The number of umount2(2), which `perl-base` has no header file for. The kernel rejects -1. */
const UMOUNT2_NUMBERS: Partial<Record<NodeJS.Architecture, number>> = { x64: 166, arm64: 39 };

/** Returns the command that moves the mount at `from` to `target`. Files that are open on the old mount stay usable. */
export const swapMountCommand = (from: string, target: string): HostCommand => ({
  program: 'perl',
  args: ['-e', SCRIPT, '--', String(UMOUNT2_NUMBERS[arch()] ?? -1), from, target],
});
