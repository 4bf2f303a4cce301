import { ApiProblem } from '#libs/api-client';
import { DomainError } from '#libs/errors';
import { DocumentsRefused } from './apply/faults.js';

/** The exit statuses of `directorate`. */
export const EXIT = {
  done: 0,
  /** The API rejected the request for a reason that has no status of its own. */
  refused: 1,
  /** The command line is invalid; nothing was sent. */
  usage: 2,
  /** Not logged in, or not allowed. */
  denied: 3,
  notFound: 4,
  /** The request conflicts with an existing object or with a concurrent change. */
  conflict: 5,
  /** The operation was accepted and then failed. */
  operationFailed: 6,
  /** The manager cannot be reached. */
  unreachable: 7,
  /** `--wait` timed out before the change was in force. */
  stillRunning: 8,
  /** `apply --dry-run --exit-code` or `sites compare` found differences. */
  differs: 9,
} as const;

/** The descriptions for the help, the man page and docs/cli.md. */
export const EXIT_MEANINGS: readonly (readonly [number, string])[] = [
  [EXIT.done, 'Success, or nothing needed to change.'],
  [EXIT.refused, 'The request was rejected for another reason, or a check failed.'],
  [EXIT.usage, 'The command line is invalid; nothing was sent.'],
  [EXIT.denied, 'Not logged in, or permission denied.'],
  [EXIT.notFound, 'The object does not exist.'],
  [EXIT.conflict, 'Conflict with an existing object or a concurrent change.'],
  [EXIT.operationFailed, 'The operation was accepted and then failed.'],
  [EXIT.unreachable, 'The manager cannot be reached.'],
  [EXIT.stillRunning, '--wait timed out before the change was in force.'],
  [EXIT.differs, 'apply --dry-run --exit-code or sites compare found differences.'],
];

const BY_STATUS: Readonly<Record<number, number>> = {
  401: EXIT.denied,
  403: EXIT.denied,
  404: EXIT.notFound,
  409: EXIT.conflict,
  412: EXIT.conflict,
  503: EXIT.unreachable,
};

const BY_CODE: Readonly<Record<string, number>> = { unavailable: EXIT.unreachable, 'not-found': EXIT.notFound };

/** An operation or a check failed. The error carries the exit status. */
export class OperationFailed extends Error {
  override readonly name = 'OperationFailed';
  constructor(
    message: string,
    readonly hint: string | undefined,
    readonly exitCode: number = EXIT.operationFailed,
  ) {
    super(message);
  }
}

/** Ends the program with the status of a command that it has run elsewhere. That command has already said why. */
export class ForeignExit extends Error {
  override readonly name = 'ForeignExit';
  constructor(readonly exitCode: number) {
    super(`exit status ${exitCode}`);
  }
}

/** Invalid usage that commander's parser cannot detect, such as a missing combination of options. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
}

/** Maps a thrown error to the exit status. */
export function exitCodeOf(thrown: unknown): number {
  if (thrown instanceof DocumentsRefused) return EXIT.refused;
  if (thrown instanceof OperationFailed) return thrown.exitCode;
  if (thrown instanceof ApiProblem) return BY_STATUS[thrown.status] ?? EXIT.refused;
  if (thrown instanceof UsageError) return EXIT.usage;
  if (thrown instanceof DomainError) return BY_CODE[thrown.code] ?? EXIT.usage;
  return EXIT.refused;
}
