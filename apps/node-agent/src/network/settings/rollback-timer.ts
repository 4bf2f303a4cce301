import { type BackgroundProcesses, ROLLBACK_SCRIPT } from '#libs/host';
import type { StateDirectory } from '../../shared/state-directory.js';

/** The name that the file of a pending change has during its rollback. */
export const ROLLING_BACK = 'rolling-back.json';
const SCRIPT = 'roll-back.sh';
/** The timer waits this much longer than the agent. */
const GRACE_SECONDS = 5;

/** The name is unique, so that the timer of an earlier change cannot roll a later one back. */
export const pendingFile = ({ id }: { readonly id: string }): string => `pending-${id}.json`;

interface Rollback {
  readonly name: string;
  readonly id: string;
  readonly seconds: number;
  readonly command: readonly string[];
}

/** Starts a process that outlives the agent. It runs the command unless the change's pending file is gone in time. */
export async function startRollbackTimer(
  directory: StateDirectory,
  processes: Pick<BackgroundProcesses, 'start'>,
  { name, id, seconds, command }: Rollback,
): Promise<void> {
  await directory.write(SCRIPT, ROLLBACK_SCRIPT);
  const files = [pendingFile({ id }), ROLLING_BACK].map((file) => directory.pathOf(file));
  await processes.start({
    program: '/bin/sh',
    args: [directory.pathOf(SCRIPT), String(seconds + GRACE_SECONDS), ...files, ...command],
    env: {},
    cwd: '/',
    logFile: directory.pathOf('roll-back.log'),
    marker: `${name}-${id}`,
    unit: { name, stopTimeoutSeconds: 5 },
  });
}
