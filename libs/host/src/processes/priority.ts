import { isAgentUnit } from '../systemd/system-state.js';

/** The systemd slice of the agent. It gets CPU time and memory before the sites and the other services. */
export const URGENT_SLICE = 'directorate.slice';

const BACKGROUND_GROUP = '/sys/fs/cgroup/directorate-background';
/** Sites and services have the weight 100. Where the group cannot be used, the command still runs. */
const JOIN = '{ mkdir -p "$0" && echo 20 > "$0/cpu.weight" && echo 0 > "$0/cgroup.procs"; } 2>/dev/null; exec "$@"';

/** Returns a prefix that lowers a command's CPU priority, and takes it out of the agent's slice. */
export function lowerPriority(group = isAgentUnit() ? BACKGROUND_GROUP : null): string[] {
  return [...(group === null ? [] : ['/bin/sh', '-c', JOIN, group]), '/usr/bin/nice', '-n', '10'];
}
