import { cheapestStarter } from '../command/posix-spawn.js';
import type { StartedProgram } from '../command/start-program.js';
import { type CommandLine, wrapCommand } from '../processes/run-as.js';

/** Only the owner of a pipe can open it again, as programs do with /dev/stdin and /dev/stdout. */
const GIVE_PIPES = '/usr/bin/chown "$0" /proc/self/fd/0 /proc/self/fd/1 /proc/self/fd/2; exec "$@"';
/** Runs inside the sandbox. The directory and the command are arguments, so the shell does not interpret them. */
const START = `unset LC_ALL; export LANG=C.UTF-8
cd -- "\${1:-.}" 2>/dev/null || { printf 'directorate: cannot enter the directory %s\\n' "$1" >&2; exit 125; }
shift; exec "$@"`;

/** Starts a user's command as a site. Killing its process group, or the end of this process, ends all of it. */
export function startSiteCommand(
  { command, directory }: { readonly command: readonly string[]; readonly directory: string },
  uid: number,
  inSandbox: (command: CommandLine) => CommandLine,
): StartedProgram {
  const sandboxed = inSandbox({ program: '/bin/sh', args: ['-c', START, 'directorate', directory, ...command] });
  const { program, args } = wrapCommand(
    { program: '/bin/sh', args: ['-c', GIVE_PIPES, String(uid), sandboxed.program, ...sandboxed.args] },
    { deathSignal: 'KILL' },
  );
  return cheapestStarter().start(program, args);
}
