import { DomainError, messageOf } from '#libs/errors';

/** A program has exited with an unexpected status, or was ended by a signal. */
export class CommandFailed extends DomainError {
  /** Null if a signal ended the program. */
  readonly exitCode: number | null;
  /** A name such as `SIGKILL`. */
  readonly signal: string | null;
  /** What the program printed about its failure. A long text is shortened. */
  readonly output: string;

  constructor(message: string, { exitCode, signal, output }: Pick<CommandFailed, 'exitCode' | 'signal' | 'output'>) {
    super('command-failed', message);
    this.exitCode = exitCode;
    this.signal = signal;
    this.output = output;
  }
}

/** A program was killed because it printed more than `maxOutputBytes`. */
export class OutputLimitExceeded extends DomainError {
  constructor(message: string) {
    super('command-failed', message);
  }
}

export const hasExitedWith = (error: unknown, exitCode: number): boolean =>
  error instanceof CommandFailed && error.exitCode === exitCode;

/** Returns the program's own error output if it has exited, and otherwise the message of the error. */
export const errorOutputOf = (error: unknown): string =>
  error instanceof CommandFailed && error.exitCode !== null ? error.output : messageOf(error);
