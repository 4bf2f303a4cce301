import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { z } from 'zod';
import { type BackupLocation, type CredentialChange, MANAGER_REPOSITORY, MARKER_REPOSITORY } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { resticFaultOf, ResticProgram, retryAfterUnlock } from '#libs/host';

const REPOSITORY_NAME = /^[A-Za-z0-9_][\w.-]*$/;
const listedKeys = z.array(z.object({ id: z.string(), current: z.boolean() }));

type Step = CredentialChange['step'];

interface Change {
  readonly location: BackupLocation;
  readonly old: string;
  readonly next: string;
  /** The repositories that are in use. */
  readonly repositories: readonly string[];
}

/** Replaces one password with another in all repositories of a destination, except the manager's. */
export class PasswordChange {
  private readonly old: ResticProgram;
  private readonly next: ResticProgram;

  constructor(
    private readonly change: Change,
    directory: string,
    private readonly signal: AbortSignal,
  ) {
    this.old = new ResticProgram({ to: change.location, password: change.old }, directory);
    this.next = new ResticProgram({ to: change.location, password: change.next }, directory);
  }

  /** The marker gets a password last and loses it first, so that a password which opens the marker opens everything. */
  async run(step: Step): Promise<void> {
    if (!(await this.opensMarker(this.old)) && !(await this.opensMarker(this.next))) {
      const message = `Neither the present nor the new password opens ${this.next.place}`;
      throw new DomainError('conflict', `${message}. Mount the right disk, or set another backup destination.`);
    }
    const others = (await this.next.listEntries(this.signal)).filter(
      (name) => REPOSITORY_NAME.test(name) && name !== MANAGER_REPOSITORY && name !== MARKER_REPOSITORY,
    );
    for (const repository of step === 'add' ? [...others, MARKER_REPOSITORY] : [MARKER_REPOSITORY, ...others])
      await this.changeIn(repository, step);
  }

  async opensMarker(program = this.old): Promise<boolean> {
    return (await this.findKey(program, MARKER_REPOSITORY)) !== null;
  }

  private async changeIn(repository: string, step: Step): Promise<void> {
    let oldKeyId = await this.findKey(this.old, repository).catch((error: unknown) =>
      this.skipStranger(repository, error),
    );
    if (oldKeyId === null) return;
    if ((await this.findKey(this.next, repository)) === null)
      await this.restic(this.old, repository, ['key', 'add'], `${this.change.next}\n`);
    // An interrupted command can have added a password twice.
    while (step === 'remove' && oldKeyId !== null) {
      await this.restic(this.next, repository, ['key', 'remove', oldKeyId]);
      oldKeyId = await this.findKey(this.old, repository);
    }
  }

  /** The destination may also hold the admin's own files. An empty mount point lacks the marker, and is no success. */
  private skipStranger(repository: string, error: unknown): null {
    const fault = resticFaultOf(error);
    const isInUse = repository === MARKER_REPOSITORY || this.change.repositories.includes(repository);
    if (isInUse || (fault !== 'missing' && fault !== null) || this.signal.aborted) throw error;
    return null;
  }

  /** Returns the id of the key that the program's password opens, or null if there is none. */
  private findKey(program: ResticProgram, repository: string): Promise<string | null> {
    return this.restic(program, repository, ['key', 'list', '--json', '--no-lock']).then(
      (printed) => listedKeys.parse(JSON.parse(printed)).find(({ current }) => current)?.id ?? null,
      (error: unknown) => {
        if (resticFaultOf(error) === 'password') return null;
        throw error;
      },
    );
  }

  private async restic(
    program: ResticProgram,
    repository: string,
    args: readonly string[],
    input = '',
  ): Promise<string> {
    let printed = '';
    const pipe = (words: readonly string[]): Promise<void> =>
      program.pipe(repository, [...words, '--no-cache'], {
        signal: this.signal,
        input: Readable.from([input]),
        output: async (from) => void (printed = await text(from)),
      });
    await retryAfterUnlock(
      () => pipe(args),
      () => pipe(['unlock']),
    );
    return printed;
  }
}
