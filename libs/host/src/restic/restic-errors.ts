import { DomainError } from '#libs/errors';
import { CommandFailed, errorOutputOf } from '../command/command-failed.js';
import { DAMAGE } from './restic-damage.js';

/** The first match counts. Exit statuses are of no use here, because restic before 0.17 has one for all of these. */
const FAULTS = [
  ['not-installed', /failed to execute restic/],
  [
    'full',
    /no space left on device|quota exceeded|minimum free (drive|disk) threshold|cap exceeded|Save\(<.*SSH_FX_FAILURE/i,
  ],
  ['password', /wrong password/],
  ['locked', /already locked/],
  ['invalid-lock', /invalid lock file/],
  ['host-key', /Host key verification failed/],
  ['login', /Permission denied \(|access key id you provided|signature we calculated/i],
  [
    'unreachable',
    /ssh: connect to host|Could not resolve hostname|dial tcp|i\/o timeout|connection (lost|reset|timed out)|ssh command exited|server \S+ not responding/i,
  ],
  // restic can exit before it has passed on what ssh printed.
  ['no-session', /unable to start the sftp session/],
  [
    'read-only',
    /(Save\(<|Remove\(<|create lock|create repository).*(read-only file system|(permission|access) denied)/i,
  ],
  ['missing', /(does not exist|no such file or directory)\.?\s+Is there a repository at/],
  ['damaged', DAMAGE],
] as const;

export type ResticFault = (typeof FAULTS)[number][0];

/** Classifies text that restic has printed. */
export const findResticFault = (output: string): ResticFault | null =>
  FAULTS.find(([, pattern]) => pattern.test(output))?.[0] ?? null;

/** With `--json`, restic 0.18 prints its last error in this form. */
const JSON_ERROR =
  /^\{"message_type":"exit_error","code":\d+,"message":("(?:[^"\\\p{Cc}]|\\["\\bfnrt]|\\u[\da-f]{4})*")\}$/gmu;

const readOutput = (error: unknown): string =>
  errorOutputOf(error).replaceAll(JSON_ERROR, (_line, message: string) => JSON.parse(message) as string);

/** Returns what restic has printed, also for an error that `explainResticError` has reworded. */
export const resticOutputOf = (error: unknown): string =>
  error instanceof Error && error.cause !== undefined ? resticOutputOf(error.cause) : readOutput(error);

export const resticFaultOf = (error: unknown): ResticFault | null => findResticFault(resticOutputOf(error));

/** Shortens a line of restic for a message: it drops the talk of retries, and most digits of each id. */
export const shortenResticLine = (line: string): string =>
  line
    .replace(/^(.* retrying after \S+|Fatal:|subprocess ssh:) /, '')
    .replaceAll(/\b([\da-f]{10})[\da-f]{54}\b/g, '$1')
    .trim()
    .replace(/\.$/, '');

/** Replaces restic's output with advice for the failures that an admin is likely to meet. */
export function explainResticError(error: unknown, place: string, passwordFile: string | null): unknown {
  const output = readOutput(error);
  const fault = findResticFault(output);
  const lines = output.split('\n');
  const reason = shortenResticLine(lines.findLast((line) => findResticFault(line) === fault) ?? '');
  const explain = (message: string, code: DomainError['code'] = 'conflict'): DomainError =>
    new DomainError(code, message, { cause: error });
  switch (fault) {
    case 'not-installed':
      return explain('restic is not installed on this node: apt install restic');
    case 'full': {
      const disk = output.includes('restic-temp-pack') ? 'The disk with /tmp' : `The backup disk (${place})`;
      const advice =
        'Free some space on it, or keep fewer days (the backup schedule, or DIRECTORATE_AGENT_BACKUP_DAYS).';
      // OpenSSH has the same error for both.
      const state = output.includes('SSH_FX_FAILURE') ? 'full, or mounted read-only' : 'full';
      return explain(`${disk} is ${state}. ${advice}`, 'capacity');
    }
    case 'password': {
      const advice =
        passwordFile === null
          ? 'They belong to another cluster, or were made with the password file of a single node.'
          : `Put your copy of the password in ${passwordFile}.`;
      return explain(`The backups in ${place} have another password. ${advice}`);
    }
    case 'locked': {
      const host = /by PID \d+( on \S+)/.exec(output)?.[1] ?? '';
      return explain(
        `Another restic${host} has locked ${place}. If it has crashed, its lock expires within 30 minutes.`,
      );
    }
    case 'invalid-lock':
      return explain(
        `A lock file in ${place} is damaged. While no backup runs, empty the repository's directory "locks".`,
      );
    case 'host-key':
      return explain(`The SSH host key of ${place} has changed. Find out why before you accept the new key.`);
    case 'login':
      return explain(`The backup destination ${place} has refused the login. Check its credentials (${reason}).`);
    case 'unreachable':
      return explain(`The backup destination ${place} is unreachable. Check its host and the network (${reason}).`);
    case 'no-session':
      return explain(`The backup destination ${place} is unreachable, or has refused the login. Try it with sftp.`);
    case 'read-only':
      return explain(`The backup destination ${place} is read-only. Check its mount and its permissions (${reason}).`);
    case 'damaged':
      return explain(`A repository in ${place} is damaged. Run "directorate backups verify" to repair it (${reason}).`);
    case 'missing':
    case null:
      return error instanceof CommandFailed && error.signal === 'SIGKILL'
        ? explain('restic was killed, by a failover or for lack of memory. Earlier backups are not affected.')
        : error;
  }
}
