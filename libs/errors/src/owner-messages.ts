import type { ErrorCode } from './catalogue.js';
import { DomainError, type DomainErrorOptions } from './domain-error.js';

export const ASK_PROVIDER = 'Ask your provider for the details.';
export const SERVER_UNAVAILABLE = 'The server cannot do this at the moment. Try again later, or ask your provider.';
const FAILED = `The server could not do this. ${ASK_PROVIDER}`;

/** A conflict with something that a site or its owner has. The owner reads its message and hint as they are. */
export class OwnerConflict extends DomainError {
  constructor(message: string, options: DomainErrorOptions = {}) {
    super('conflict', message, options);
  }
}

/** Errors with these codes describe the caller's own request. Any other code can describe the cluster. */
const REQUEST_ERRORS: ReadonlySet<ErrorCode> = new Set<ErrorCode>([
  'confirmation-required',
  'encoding-required',
  'forbidden',
  'forgery-suspected',
  'idempotency-in-progress',
  'idempotency-mismatch',
  'invalid-input',
  'malformed-json',
  'method-not-allowed',
  'name-taken',
  'not-acceptable',
  'not-found',
  'password-change-required',
  'payload-too-large',
  'precondition-failed',
  'precondition-required',
  'second-factor-required',
  'too-many-requests',
  'unauthenticated',
  'unsupported-media-type',
]);

/** The codes that show the owner of a site more than that the request has failed. */
const CLUSTER_ERRORS: Readonly<Partial<Record<ErrorCode, string>>> = {
  'command-timeout': 'The server did not answer in time. Try again later, or ask your provider.',
  'node-busy': 'The server is busy with another task. Try again later.',
  'node-not-member': SERVER_UNAVAILABLE,
  'node-unreachable': SERVER_UNAVAILABLE,
  'revision-unconfirmed': 'Your provider is making a change. Try again in a few minutes.',
  unavailable: SERVER_UNAVAILABLE,
};

/** Describes a failure of which only the code may be shown. */
export const describeCodeToOwner = (code: string): string =>
  Object.entries(CLUSTER_ERRORS).find(([known]) => known === code)?.[1] ?? FAILED;

/** Returns the manager's refusal as the owner of a site gets it. A message is hidden unless it is known to suit owners. */
export function toOwnerError(error: DomainError): DomainError {
  const { code, retryAfterSeconds, forOwner } = error;
  if (forOwner === undefined && (error instanceof OwnerConflict || REQUEST_ERRORS.has(code))) return error;
  return new DomainError(code, ownerMessageOf(error), retryAfterSeconds === undefined ? {} : { retryAfterSeconds });
}

/**
 * Like `messageOf`, for the owner of a site. It trusts fewer codes than `toOwnerError`, because what a node does not
 * find or may not do is often its own file or user.
 */
export function ownerMessageOf(thrown: unknown): string {
  if (!(thrown instanceof DomainError)) return FAILED;
  const suitsOwner = thrown instanceof OwnerConflict || thrown.code === 'invalid-input';
  return thrown.forOwner ?? (suitsOwner ? thrown.message : describeCodeToOwner(thrown.code));
}
