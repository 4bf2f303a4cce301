import { existsSync, readFileSync } from 'node:fs';
import type { CommandRunner } from '../command/command-runner.js';

/** See sd_booted(3). */
export const hasSystemd = (): boolean => existsSync('/run/systemd/system');

let isInAgentUnit: boolean | undefined;

/**
 * Whether systemd runs this process as the packaged agent. An agent in the lab or in a terminal may be in
 * namespaces that a new systemd unit would not share.
 */
export const isAgentUnit = (): boolean =>
  (isInAgentUnit ??= hasSystemd() && /\/directorate-agent\.service$/m.test(readFileSync('/proc/self/cgroup', 'utf8')));

/** Whether systemd is shutting the host down or rebooting it. */
export async function isSystemStopping(commands: CommandRunner): Promise<boolean> {
  if (!hasSystemd()) return false;
  const { stdout } = await commands.run({
    program: 'systemctl',
    args: ['is-system-running'],
    expectedExitCodes: [0, 1],
  });
  return stdout.trim() === 'stopping';
}
