import { isDeepStrictEqual } from 'node:util';
import { DEFAULT_SITE_LIMITS } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { SITE_SETTING_LIST, type SiteSettingName } from '#libs/kinds';
import type { Actor } from '../../platform/actor/actor.js';
import { mergePhpSpec, type PhpColumns } from '../php/php-spec.js';
import type { SiteSpecPatch } from './site.dto.js';
import type { SiteEntity } from '../model/site.entity.js';
import type { SiteState } from '../model/site.js';

/** Settings that use shared resources, with their nouns. Changing them requires permission to change all sites. */
const SHARED: readonly (readonly [name: Shared, noun: string])[] = [
  ['quotaBytes', 'the quota'],
  ['virtualIp', 'the virtual IP'],
  ...SITE_SETTING_LIST.filter(([, { isForOperators }]) => isForOperators).map(
    ([name, { noun }]) => [name, noun] as const,
  ),
];
type Shared = 'quotaBytes' | 'virtualIp' | SiteSettingName;

export const ASK_AN_OPERATOR = { hint: 'Ask an operator, or your hosting provider.' } as const;

/** Refuses changes to shared resources from an actor who has only a grant on the site. */
export function assertNoSharedSettings(
  actor: Actor,
  site: Pick<SiteEntity, 'name' | Shared> & PhpColumns,
  spec: SiteSpecPatch,
): void {
  if (actor.scopes.has('sites:write')) return;
  if (!isDeepStrictEqual(mergePhpSpec(site, spec).limits, site.limits))
    throw new DomainError('forbidden', `Only an operator can change the limits of ${site.name}.`, ASK_AN_OPERATOR);
  assertWithinMemory(site, spec);
  const changed = SHARED.find(([name]) => spec[name] !== undefined && !isDeepStrictEqual(spec[name], site[name]));
  if (changed === undefined) return;
  throw new DomainError('forbidden', `Only an operator can change ${changed[1]} of ${site.name}.`, ASK_AN_OPERATOR);
}

/** A node without cgroups would not stop such a setting. One that is above the limit already may stay or be lowered. */
function assertWithinMemory({ phpSettings, limits }: PhpColumns, spec: SiteSpecPatch): void {
  const limit = limits.memoryMegabytes ?? DEFAULT_SITE_LIMITS.memoryMegabytes;
  for (const name of ['memoryLimitMegabytes', 'opcacheMegabytes'] as const) {
    if ((spec.phpSettings?.[name] ?? 0) <= Math.max(limit, phpSettings[name] ?? 0)) continue;
    throw new DomainError('forbidden', `Only an operator can give PHP more than the site's memory of ${limit} MiB.`, {
      ...ASK_AN_OPERATOR,
      faults: [{ pointer: `/spec/phpSettings/${name}`, message: `must not be greater than ${limit}` }],
    });
  }
}

/** Stores are the provider's business, and a customer cannot see them. */
export function assertMayMove(actor: Actor): void {
  if (actor.role === 'customer') throw new DomainError('forbidden', 'A customer cannot move a site.', ASK_AN_OPERATOR);
}

export const isStoppedByOperator = ({ state, stoppedByGrant }: Pick<SiteEntity, 'state' | 'stoppedByGrant'>): boolean =>
  state !== 'active' && !stoppedByGrant;

/**
 * Keeps a user who only has a grant on the site from undoing or bypassing an operator's suspension. `action` is
 * inserted into the error message after the words "only an operator can".
 */
export function assertNotStoppedByOperator(
  actor: Actor,
  site: Pick<SiteEntity, 'name' | 'state' | 'stoppedByGrant'>,
  action: string,
): void {
  if (actor.scopes.has('sites:write') || !isStoppedByOperator(site)) return;
  const stopped = site.state === 'archived' ? 'deleted' : 'suspended';
  const message = `An operator ${stopped} ${site.name}, so only an operator can ${action}.`;
  throw new DomainError('forbidden', message, ASK_AN_OPERATOR);
}

/** The owner of a site that an operator has suspended may change only its description and tags. */
export function assertOnlyLabelsChanged(actor: Actor, before: SiteEntity, after: SiteEntity): void {
  const settingsOf = (site: SiteEntity): unknown[] =>
    Object.entries(site).filter(([name]) => name !== 'description' && name !== 'tags');
  if (!isDeepStrictEqual(settingsOf(before), settingsOf(after)))
    assertNotStoppedByOperator(actor, before, 'change its settings');
}

const ACTIONS: Readonly<Record<SiteState, string>> = {
  active: 'bring it back',
  suspended: 'suspend it',
  archived: 'delete it',
};

/**
 * Sets the site's state, and records whether an operator or a grant holder stopped the site. If an operator suspends a
 * site that is already suspended, the suspension then counts as the operator's.
 */
export function changeState(actor: Actor, site: SiteEntity, state: SiteState): void {
  const isOperator = actor.scopes.has('sites:write');
  if (state === site.state && !isOperator) return;
  assertNotStoppedByOperator(actor, site, ACTIONS[state]);
  site.state = state;
  site.isSuspendedWithAccount = false;
  site.stoppedByGrant = state !== 'active' && !isOperator;
}
