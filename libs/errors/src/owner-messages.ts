import type { ErrorCode } from './catalogue.js';
import { DomainError } from './domain-error.js';

export const ASK_PROVIDER = 'Ask your provider for the details.';
export const SERVER_UNAVAILABLE = 'The server cannot do this at the moment. Try again later, or ask your provider.';
const FAILED = `The server could not do this. ${ASK_PROVIDER}`;

/** Errors with these codes are about the cluster, so the owner of a site never gets their own messages. */
const CLUSTER_ERRORS: Readonly<Partial<Record<ErrorCode, string>>> = {
  'command-failed': FAILED,
  'command-timeout': 'The server did not answer in time. Try again later, or ask your provider.',
  internal: FAILED,
  'node-busy': 'The server is busy with another task. Try again later.',
  'node-not-member': SERVER_UNAVAILABLE,
  'node-unreachable': SERVER_UNAVAILABLE,
  'revision-unconfirmed': 'Your provider is making a change. Try again in a few minutes.',
  unavailable: SERVER_UNAVAILABLE,
  'unsupported-by-kernel': FAILED,
};

/** Describes a failure of which only the code may be shown. */
export const describeCodeToOwner = (code: string): string =>
  Object.entries(CLUSTER_ERRORS).find(([known]) => known === code)?.[1] ?? FAILED;

/** Returns the error as the owner of a site gets it. */
export function toOwnerError(error: DomainError): DomainError {
  const { code, retryAfterSeconds } = error;
  const message = error.forOwner ?? CLUSTER_ERRORS[code];
  return message === undefined
    ? error
    : new DomainError(code, message, retryAfterSeconds === undefined ? {} : { retryAfterSeconds });
}

/** Like `messageOf`, for the owner of a site. */
export const ownerMessageOf = (thrown: unknown): string =>
  thrown instanceof DomainError ? toOwnerError(thrown).message : FAILED;
