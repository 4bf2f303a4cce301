import type { HostCommand } from './command-runner.js';

/** A large module such as nfsd can take more than the usual ten seconds on a busy host, and each retry starts over. */
const LOAD_TIMEOUT_MS = 60_000;

/** Returns the command that loads a kernel module. */
export function modprobeCommand(...args: string[]): HostCommand {
  return { program: 'modprobe', args, timeoutMs: LOAD_TIMEOUT_MS };
}
