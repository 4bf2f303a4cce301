import type { Scope, UserRole } from './scopes.js';

/** The user behind an action, and the token if one was used, as stored in records. */
export interface OperationActor {
  readonly userId: string;
  readonly userName: string;
  readonly tokenId: string | null;
  readonly tokenName: string | null;
}

/** The caller of a request, with its permissions. */
export interface Actor extends OperationActor {
  readonly role: UserRole;
  readonly sessionId: string | null;
  readonly scopes: ReadonlySet<Scope>;
  /** Additional scopes on individual objects, keyed by the kind and the id, such as `site/<id>`. */
  readonly grants: ReadonlyMap<string, ReadonlySet<Scope>>;
  readonly mustChangePassword: boolean;
  /** Address that the request came from; empty for the local socket. */
  readonly remoteAddress: string;
  readonly traceId: string;
}

/** Names the session or the token of a request, so that it can be checked again later. */
export type CredentialIds = Pick<Actor, 'sessionId' | 'tokenId'>;

/** The part of an actor that is stored with operations and in the audit log. */
export function recordedActor(actor: Actor): OperationActor {
  const { userId, userName, tokenId, tokenName } = actor;
  return { userId, userName, tokenId, tokenName };
}

/** Whether the actor has the scope, either globally or through a grant on `object`. */
export function mayDo(actor: Actor, scope: Scope, object: string | null): boolean {
  return actor.scopes.has(scope) || (object !== null && actor.grants.get(object)?.has(scope) === true);
}
