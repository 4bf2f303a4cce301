import { errorOutputOf } from '../command/command-failed.js';
import type { CommandRunner } from '../command/command-runner.js';
import { wrapCommand } from '../processes/run-as.js';
import { listBasicMounts } from '../sandbox/node-view.js';

const NOBODY = { uid: 65_534, gid: 65_534 } as const;
const TRIAL_MS = 30_000;

/** Tries the two steps of a login that a hardened node may forbid. Returns why no login would work, or null. */
export async function findShellObstacle(commands: CommandRunner, connectionScript: string): Promise<string | null> {
  try {
    await commands.run({ program: connectionScript, args: ['--trial'], timeoutMs: TRIAL_MS });
  } catch (error) {
    return `${connectionScript} cannot give a connection its mount namespace: ${errorOutputOf(error)}`;
  }
  const args = ['--unshare-user', '--unshare-pid', ...listBasicMounts().flat(), '/usr/bin/true'];
  const sandbox = wrapCommand({ program: '/usr/bin/bwrap', args }, { user: NOBODY, deathSignal: 'KILL' });
  try {
    await commands.run({ ...sandbox, timeoutMs: TRIAL_MS });
    return null;
  } catch (error) {
    return `A shell needs unprivileged user namespaces; check the sysctls kernel.unprivileged_userns_clone and user.max_user_namespaces. ${errorOutputOf(error)}`;
  }
}
