import { actions, advise, DomainError, OwnerConflict } from '#libs/errors';
import { isWriteRefusal, sqlStateOf } from '../../database/sql-state.js';

/** The SQLSTATE codes that indicate bad input, a conflict or an outage rather than a bug. */
const REFUSALS: Record<string, () => DomainError> = {
  '23505': () =>
    new OwnerConflict('An object with the same unique value already exists.', {
      hint: 'List the existing objects and choose another value.',
    }),
  '23503': () => new OwnerConflict('The object is still in use, or it refers to an object that no longer exists.'),
  '22021': () => new DomainError('invalid-input', 'A text contains a character that cannot be stored.'),
  '22P05': () => new DomainError('invalid-input', 'A text contains a character that cannot be stored.'),
  '22003': () => new DomainError('invalid-input', 'A number is out of range.'),
  '40001': () => new OwnerConflict('The change collided with a concurrent change.', advise`${actions.repeat()}.`),
  '40P01': () => new OwnerConflict('The change collided with a concurrent change.', advise`${actions.repeat()}.`),
  '57014': () => new DomainError('unavailable', 'The database took too long.', { hint: 'Try again.' }),
};
/**
 * Codes for a failed or broken connection: system errors, SQLSTATE class 08, and PostgreSQL starting, stopping or out
 * of connections.
 */
const OUTAGE =
  /^(ECONNREFUSED|ECONNRESET|ENOENT|EPIPE|ETIMEDOUT|EHOSTUNREACH|ENETUNREACH|08...|40003|57P0[1-5]|53300)$/;
const BROKEN = /Connection terminated|timeout exceeded when trying to connect|timeout expired/;

/** Translates a database error for the caller. Returns null if the error is a bug in the manager. */
export function refusalOfDatabase(error: unknown): DomainError | null {
  if (!(error instanceof Error)) return null;
  const code = sqlStateOf(error);
  const refusal = REFUSALS[code];
  if (refusal !== undefined) return refusal();
  if (isWriteRefusal(error)) {
    return new DomainError('unavailable', "The manager's database accepts no writes.", {
      hint: 'Its disk may be full or read-only. `directorate health` shows the cause.',
      cause: error,
    });
  }
  if (!OUTAGE.test(code) && !BROKEN.test(error.message)) return null;
  // The change may have been stored: the connection may have broken during the COMMIT, or during a read after it.
  return new DomainError('unavailable', 'The database cannot be reached.', {
    hint: 'Your change may or may not have been stored. Retry with the same Idempotency-Key, or read the object first.',
    cause: error,
  });
}
