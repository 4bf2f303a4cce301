import { readdir } from 'node:fs/promises';
import { getPriority, setPriority } from 'node:os';
import { loadLibc, systemError } from '../sockets/libc.js';
import { isAgentUnit } from '../systemd/system-state.js';

/** The systemd slice of the agent. It gets CPU time and memory before the sites and the other services. */
export const URGENT_SLICE = 'directorate.slice';

const GROUPS = '/sys/fs/cgroup';
/** Moves the shell into the cgroup $0 with the weight $1, and runs the other arguments, even if the move has failed. */
const JOIN =
  '{ mkdir -p "$0" && echo "$1" > "$0/cpu.weight" && echo 0 > "$0/cgroup.procs"; } 2>/dev/null; shift; exec "$@"';
/** SCHED_OTHER with SCHED_RESET_ON_FORK, from sched(7). */
const POLICY = 0x40_00_00_00;

const joinGroup = (group: string | null, weight: number): string[] =>
  group === null ? [] : ['/bin/sh', '-c', JOIN, group, String(weight)];

/** Returns a prefix that takes a long command out of the agent's slice, and gives it the CPU weight of the sites. */
export function usualPriority(group = isAgentUnit() ? `${GROUPS}/directorate-work` : null): string[] {
  return joinGroup(group, 100);
}

/** Works like `usualPriority`, with a fifth of that weight. */
export function lowerPriority(group = isAgentUnit() ? `${GROUPS}/directorate-background` : null): string[] {
  return [...joinGroup(group, 20), '/usr/bin/nice', '-n', '10'];
}

/**
 * Gives all threads the raised priority of the main thread, which waits for them in every garbage collection. The
 * agent's unit resets the priority of new programs, and Linux applies that to new threads too. Programs that these
 * threads start still get the normal priority.
 */
export async function raiseThreads(): Promise<void> {
  const niceness = getPriority();
  if (niceness >= 0) return;
  const libc = loadLibc();
  // The asynchronous readdir makes Node.js create its thread pool first, so those threads are listed too.
  for (const threadId of (await readdir('/proc/self/task')).map(Number)) {
    if (libc.sched_setscheduler(threadId, POLICY, new Uint8Array(4)) !== 0)
      throw systemError(libc.errno(), 'sched_setscheduler');
    setPriority(threadId, niceness);
  }
}
