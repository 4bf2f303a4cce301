import type { EntityManager } from 'typeorm';
import { DomainError } from '#libs/errors';
import { DEFAULT_SITE_SETTINGS } from '#libs/kinds';
import { type Account, readAccounts, requireAccount } from '../../accounts/model/account.js';
import { followPlan, followSuspension, mayDivideDisk } from '../../accounts/model/account-sites.js';
import { readTotals } from '../../accounts/model/holdings.js';
import { addTotals, suggestQuota, type Totals } from '../../accounts/model/totals.js';
import type { Actor } from '../../platform/actor/actor.js';
import { findOwnAccountId } from '../../platform/actor/customers.js';
import type { SiteEntity } from '../model/site.entity.js';
import { DEFAULT_PHP_COLUMNS, mergePhpSpec } from '../php/php-spec.js';
import { ASK_AN_OPERATOR, assertNoSharedSettings } from './granted-change.js';
import type { SiteSpec, SiteSpecPatch } from './site.dto.js';

const MIB = 2 ** 20;

/** The columns of a new site that depend on its account. */
type AccountColumns = Pick<
  SiteEntity,
  'accountId' | 'quotaBytes' | 'limits' | 'state' | 'isSuspendedWithAccount' | 'stoppedByGrant'
>;

/** Finds the account of each new site and applies its plan. Throws if a customer asks for what only operators may set. */
export async function placeInAccounts(
  tx: EntityManager,
  actor: Actor,
  specs: readonly SiteSpec[],
  at: (index: number) => string,
): Promise<AccountColumns[]> {
  const isOperator = actor.scopes.has('sites:write');
  const totals = new Map<string, Totals>();
  const chooseQuota = async (account: Account, wanted: number | undefined): Promise<number> => {
    const before = totals.get(account.id) ?? (await readTotals(tx, account.id));
    const bytes = wanted ?? (suggestQuota(account.plan, before, 'sites') ?? 0) * MIB;
    totals.set(account.id, addTotals(before, { sites: 1, diskMegabytes: Math.ceil(bytes / MIB) }));
    return bytes;
  };
  const placed: AccountColumns[] = [];
  for (const [index, spec] of specs.entries()) {
    const named = spec.account ?? null;
    const account = isOperator
      ? named === null
        ? null
        : await requireAccount(tx, named, `${at(index)}/spec/account`)
      : await requireOwnAccount(tx, actor, named);
    const planned = { ...DEFAULT_PHP_COLUMNS, limits: followPlan({}, undefined, account?.plan?.spec) };
    const quotaBytes = account === null ? (spec.quotaBytes ?? 0) : await chooseQuota(account, spec.quotaBytes);
    const usual = { name: 'a new site', quotaBytes, virtualIp: '', ...DEFAULT_SITE_SETTINGS, ...planned };
    assertNoSharedSettings(actor, usual, spec);
    if (!isOperator && spec.store !== undefined)
      throw new DomainError('forbidden', 'Only an operator can choose the store of a site.', {
        ...ASK_AN_OPERATOR,
        forOwner: 'Only an operator can choose where a site is stored.',
      });
    placed.push({
      accountId: account?.id ?? null,
      quotaBytes,
      limits: mergePhpSpec(planned, spec).limits,
      stoppedByGrant: !isOperator && spec.state === 'suspended',
      ...followSuspension({ state: spec.state ?? 'active', isSuspendedWithAccount: false }, account),
    });
  }
  return placed;
}

/** The answer is the same whether or not another account has the given name. */
async function requireOwnAccount(tx: EntityManager, actor: Actor, named: string | null): Promise<Account> {
  const [own] = await readAccounts(tx, [findOwnAccountId(actor)]);
  if (own !== undefined && [null, own.id, own.name].includes(named)) return own;
  throw new DomainError('forbidden', 'Only an operator can add a site to another account.', ASK_AN_OPERATOR);
}

/**
 * Moves a site to the account that a request names. Returns the request without a quota that the account's customer may
 * choose, which is the part that `assertNoSharedSettings` has to check.
 */
export async function applyAccount(
  tx: EntityManager,
  actor: Actor,
  site: SiteEntity,
  spec: SiteSpecPatch,
): Promise<SiteSpecPatch> {
  const [former = null] = await readAccounts(tx, [site.accountId]);
  const { account: named, quotaBytes: _quota, ...others } = spec;
  const stays =
    named === undefined || (former === null ? named === null : [former.id, former.name].includes(named ?? ''));
  if (stays) return mayDivideDisk(actor, former) ? others : spec;
  if (!actor.scopes.has('sites:write'))
    throw new DomainError('forbidden', `Only an operator can change the account of ${site.name}.`, ASK_AN_OPERATOR);
  const account = named === null ? null : await requireAccount(tx, named, '/spec/account');
  site.accountId = account?.id ?? null;
  site.limits = followPlan(site.limits, former?.plan?.spec, account?.plan?.spec);
  return spec;
}

/** Suspends or resumes a changed site with its account. Returns advice if the site is suspended with it. */
export async function applyAccountState(tx: EntityManager, site: SiteEntity): Promise<string[]> {
  const [account = null] = await readAccounts(tx, [site.accountId]);
  Object.assign(site, followSuspension(site, account));
  return site.isSuspendedWithAccount ? [`The site is suspended until the account ${account?.name} is resumed.`] : [];
}
