import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../texts/index.js';

export type Scope = Schemas['Scope'];

/** A service, node or site on which a user can be granted permissions. */
export interface GrantedObject {
  readonly resource: Schemas['GrantedResource'];
  readonly id: string;
  /** Set while the object's state refuses the action: to those who have only a grant, or to everyone. */
  readonly closedTo?: 'grants' | 'everyone' | undefined;
}

/** Whether the user may perform an action. If not, `needs` is a sentence that names the required role. */
export interface Right {
  readonly may: boolean;
  readonly needs: string | null;
}

const OF_ADMINS = /^(?:users:|audit:|webhooks:|backups:|packages:|cluster:write)/;

/** Returns a sentence that names the user roles that have one of these scopes. */
export const whoMay = (scopes: readonly Scope[]): string =>
  scopes.every((scope) => OF_ADMINS.test(scope)) ? texts.common.forAdmins : texts.common.forOperators;

/** Any one of the wanted scopes is enough. A scope can come from the user's role or from a grant on the object. */
export function rightOf(
  held: readonly Scope[],
  grants: readonly Schemas['Grant'][],
  wanted: Scope | readonly Scope[],
  object?: GrantedObject,
): Right {
  const scopes = typeof wanted === 'string' ? [wanted] : wanted;
  const granted = grants
    .filter(({ resource, id }) => resource === object?.resource && id === object.id && object.closedTo === undefined)
    .flatMap((grant) => grant.scopes);
  const may =
    object?.closedTo !== 'everyone' && scopes.some((scope) => held.includes(scope) || granted.includes(scope));
  return { may, needs: may ? null : whoMay(scopes) };
}
