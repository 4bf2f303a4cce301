import { QueryFailedError } from 'typeorm';
import { messageOf } from '#libs/errors';

/** Returns an error's SQLSTATE, or a system code such as ECONNRESET. Empty if it has neither. */
export function sqlStateOf(error: unknown): string {
  const cause: unknown = error instanceof QueryFailedError ? error.driverError : error;
  return cause instanceof Error && 'code' in cause && typeof cause.code === 'string' ? cause.code : '';
}

/**
 * Whether the database accepts no writes at all: the SQLSTATEs disk_full, io_error and read_only_sql_transaction. A
 * read-only file system has no code of its own. It shares insufficient_privilege with a user who lacks a right.
 */
export const isWriteRefusal = (error: unknown): boolean =>
  ['53100', '58030', '25006'].includes(sqlStateOf(error)) ||
  (sqlStateOf(error) === '42501' && messageOf(error).includes('Read-only file system'));
