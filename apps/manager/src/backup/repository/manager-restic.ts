import { access, constants, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { MANAGER_REPOSITORY, type RecoveryKit } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import { ResticProgram } from '#libs/installation';

export type RepositoryAccess = Pick<RecoveryKit, 'location' | 'managerPassword'> & {
  /** Where this process finds the repository of a directory, if a sandbox hides the directory itself. */
  readonly mountedAt?: string;
};

export interface ResticCall {
  readonly args: readonly string[];
  readonly limitMinutes: number;
  readonly input?: () => Readable;
  readonly output?: (from: Readable) => Promise<void>;
}

/** The time limits of commands that transfer no backup, and of those that do. */
export const QUERY_MINUTES = 3;
export const TRANSFER_MINUTES = 120;

/** Runs restic(1) on the manager's repository, and explains its failures. */
export class ManagerRestic {
  /** Where the repository is, for messages. */
  readonly place: string;
  private readonly program: ResticProgram;
  /** Null unless the repository is in a directory. */
  private readonly directory: string | null;

  constructor({ location, managerPassword: password, mountedAt }: RepositoryAccess, workDirectory: string) {
    const isLocal = location.kind === 'folder';
    this.directory = isLocal ? (mountedAt ?? join(location.path, MANAGER_REPOSITORY)) : null;
    this.program = new ResticProgram({ to: isLocal ? { ...location, path: '.' } : location, password }, workDirectory);
    this.place = `${isLocal ? location.path : this.program.place}/${MANAGER_REPOSITORY}`;
  }

  /** Returns what restic prints, unless `output` consumes that. */
  async run({ args, limitMinutes, input, output }: ResticCall): Promise<string> {
    let printed = '';
    const collect = async (from: Readable): Promise<void> => void (printed = await text(from));
    const signal = AbortSignal.timeout(limitMinutes * 60_000);
    try {
      const guard = this.directory === null ? [] : await enterDirectory(this.directory, args.includes('--no-lock'));
      const io = { signal, output: output ?? collect, ...(input !== undefined && { input: input() }) };
      // The repository is small, and a cache would hide damage from the checks.
      await this.program.pipe(this.directory === null ? MANAGER_REPOSITORY : '.', [...args, '--no-cache'], io, guard);
      return printed;
    } catch (error) {
      if (!signal.aborted) throw explainFailure(error, this.place);
      const message = `restic ${args[0]} on ${this.place} did not finish within ${limitMinutes} minutes.`;
      throw new DomainError('unavailable', `${message} Check that this host can reach the destination.`);
    }
  }
}

/**
 * Returns a prefix that starts restic inside the repository, whose parents may be open only to root. Root then becomes
 * the repository's owner in order to write, because the nightly backup could not read root's files. It does the same in
 * order to read from an NFS export with `root_squash`.
 */
async function enterDirectory(directory: string, onlyReads: boolean): Promise<string[]> {
  const { uid, gid } = await stat(directory);
  const enter = ['/usr/bin/env', `--chdir=${directory}`];
  if (process.geteuid?.() !== 0 || uid === 0) return enter;
  const isReadable = await access(join(directory, 'config'), constants.R_OK).then(
    () => true,
    () => false,
  );
  if (onlyReads && isReadable) return enter;
  return [...enter, '/usr/bin/setpriv', `--reuid=${uid}`, `--regid=${gid}`, '--clear-groups', '--'];
}

function explainFailure(error: unknown, place: string): DomainError {
  const output = messageOf(error).replace(/^\/usr\/bin\/\w+: exit \d+: /, '');
  const fail = (code: DomainError['code'], message: string): DomainError =>
    new DomainError(code, message, { cause: error });
  if (output.includes('failed to execute restic')) {
    return fail('command-failed', 'restic is not installed on this host: apt install restic');
  }
  if (
    /^ENOENT.*, stat |repository does not exist|(does not exist\.?|no such file or directory)\s+Is there a repo/.test(
      output,
    )
  ) {
    return fail('not-found', `There is no backup of the manager in ${place}. Check that its disk is mounted.`);
  }
  if (output.includes('wrong password')) {
    return fail('conflict', `The backups in ${place} have another password. They may belong to another cluster.`);
  }
  if (output.includes('already locked')) {
    return fail(
      'conflict',
      `Another restic has locked ${place}. If it has crashed, its lock expires within 30 minutes.`,
    );
  }
  if (/no space left on device|disk quota exceeded/i.test(output)) {
    const isLocalDisk = /^E[A-Z]+:|restic-temp-pack/.test(output);
    return fail('capacity', `${isLocalDisk ? 'A disk of this host' : `The disk with ${place}`} is full: ${output}`);
  }
  return fail('command-failed', `restic failed on ${place}: ${output}`);
}
