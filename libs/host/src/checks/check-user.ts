import { DomainError } from '#libs/errors';
import { findUser } from '../processes/find-user.js';
import { type CommandLine, wrapCommand } from '../processes/run-as.js';

/** Wraps a command of a check so that it runs as an unprivileged user, without groups and without new privileges. */
export async function wrapForCheck(command: CommandLine, userName: string): Promise<CommandLine> {
  const user = await findUser(userName);
  if (user.uid === 0) throw new DomainError('command-failed', 'A check never runs a program or reads a file as root.');
  return wrapCommand(command, { ...(user.uid === process.getuid?.() ? {} : { user }), deathSignal: 'KILL' });
}
