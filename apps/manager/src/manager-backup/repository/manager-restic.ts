import { access, constants, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { z } from 'zod';
import type { BackupLocation } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import { explainResticError, resticFaultOf, ResticProgram, retryAfterUnlock } from '#libs/installation';

export interface RepositoryAccess {
  readonly location: BackupLocation;
  readonly repository: string;
  readonly password: string;
  /** Where this process finds the repository of a directory, if a sandbox hides the directory itself. */
  readonly mountedAt?: string | undefined;
}

export interface ResticCall {
  readonly args: readonly string[];
  readonly limitMinutes: number;
  readonly input?: () => Readable;
  readonly output?: (from: Readable) => Promise<void>;
}

/** The time limits of commands that transfer no backup, and of those that do. */
export const QUERY_MINUTES = 10;
export const TRANSFER_MINUTES = 120;

/** Runs restic(1) on one repository from the manager's host, and explains its failures. */
export class ManagerRestic {
  /** Where the repository is, for messages. */
  readonly place: string;
  private readonly program: ResticProgram;
  private readonly name: string;
  /** Null unless the repository is in a directory. */
  private readonly directory: string | null;

  constructor({ location, repository, password, mountedAt }: RepositoryAccess, workDirectory: string) {
    const isLocal = location.kind === 'folder';
    this.directory = isLocal ? (mountedAt ?? join(location.path, repository)) : null;
    this.name = isLocal ? '.' : repository;
    this.program = new ResticProgram({ to: isLocal ? { ...location, path: '.' } : location, password }, workDirectory);
    this.place = `${isLocal ? location.path : this.program.place}/${repository}`;
  }

  /** Returns null if there is no repository. */
  async readRepositoryId(): Promise<string | null> {
    try {
      const printed = await this.run({ args: ['cat', 'config', '--no-lock'], limitMinutes: QUERY_MINUTES });
      return z.object({ id: z.string() }).parse(JSON.parse(printed)).id;
    } catch (error) {
      if (error instanceof DomainError && error.code === 'not-found') return null;
      throw error;
    }
  }

  /** Returns what restic prints, unless `output` consumes that. */
  run(call: ResticCall): Promise<string> {
    const unlock = () => this.runOnce({ args: ['unlock'], limitMinutes: QUERY_MINUTES });
    return retryAfterUnlock(() => this.runOnce(call), unlock);
  }

  private async runOnce({ args, limitMinutes, input, output }: ResticCall): Promise<string> {
    let printed = '';
    const collect = async (from: Readable): Promise<void> => void (printed = await text(from));
    const signal = AbortSignal.timeout(limitMinutes * 60_000);
    try {
      const guard = this.directory === null ? [] : await enterDirectory(this.directory, args.includes('--no-lock'));
      const io = { signal, output: output ?? collect, ...(input !== undefined && { input: input() }) };
      // The repository is small, and a cache would hide damage from the checks.
      await this.program.pipe(this.name, [...args, '--no-cache'], io, guard);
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

/** Differs from the advice for nodes where that would lead the admin astray. */
function explainFailure(error: unknown, place: string): unknown {
  const output = messageOf(error).replace(/^\/usr\/bin\/\w+: exit \d+: /, '');
  const fault = /^ENOENT.*, stat /.test(output) ? 'missing' : resticFaultOf(error);
  const fail = (code: DomainError['code'], message: string): DomainError =>
    new DomainError(code, message, { cause: error });
  if (output.startsWith('ENOSPC')) return fail('capacity', 'This host has too little free space for the backup.');
  if (fault === 'missing') return fail('not-found', `There is no repository ${place}. Check that its disk is mounted.`);
  if (fault === 'password') {
    return fail('conflict', `The backups in ${place} have another password. They may belong to another cluster.`);
  }
  if (fault === 'damaged' || (fault === null && output.includes('repository contains errors'))) {
    const advice = 'To continue the backups, rename it and run: directorate-manager backup --scheduled --new-place';
    return fail('conflict', `The repository ${place} is damaged. ${advice}`);
  }
  return fault === null
    ? fail('command-failed', `restic failed on ${place}: ${output}`)
    : explainResticError(error, place, null);
}
