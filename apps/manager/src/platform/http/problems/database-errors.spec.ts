import { expect, it } from 'vitest';
import { DomainError } from '#libs/errors';
import { refusalOfDatabase } from './database-errors.js';

const postgresError = (code: string, message: string) => Object.assign(new Error(message), { code });

it("blames the database for PostgreSQL's read-only file system", () => {
  const error = postgresError('42501', 'could not open file "base/5/1259": Read-only file system');
  expect(refusalOfDatabase(error)).toMatchObject({ code: 'unavailable' });
});

it.each([
  new DomainError('command-failed', 'web-1: mkdir: Read-only file system'),
  postgresError('42501', 'permission denied for table machine'),
])('does not take "$message" for an outage of the database', (error) => {
  expect(refusalOfDatabase(error)).toBeNull();
});
