import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { DomainError, OwnerConflict } from '#libs/errors';
import { KINDS } from '#libs/kinds';
import type { ChangeFrame } from '../changes/change-propagator.js';
import { ConfigurationHistory } from '../changes/model/configuration-history.js';
import type { ObjectPair } from '../changes/model/revision.js';
import { RevisionRepository } from '../changes/model/revision.repository.js';
import { ROLL_BACK_ACTION } from '../changes/revisions/confirmation/roll-back.js';
import { isSiteOwner } from '../platform/actor/customers.js';
import { namesIn } from '../platform/common/names-in.js';
import { lockUntilCommit } from '../platform/database/advisory-locks.js';
import { preparedRows, readEntities } from '../platform/database/prepared.js';
import { SiteEntity } from '../sites/model/site.entity.js';
import { findChangedAccountIds, listIdsOf, readFormerPlan } from './changed-accounts.js';
import { type Account, assertAccountIsActive, readAccounts } from './model/account.js';
import { followPlan, followSuspension } from './model/account-sites.js';
import { countHoldings, readHoldings, revertHoldings } from './model/holdings.js';
import { refuseExcess } from './model/plan-excess.js';
import { describeGrowthBeyond, listGrown } from './model/totals.js';

const CONCERNED_TYPES = new Set([
  'plan',
  'account',
  'site',
  ...KINDS.flatMap(({ type, owner }) => (owner === 'site' ? type : [])),
]);
const MAY_CONCERN_ACCOUNTS = `SELECT 1 WHERE EXISTS (SELECT FROM touched_row) AND (EXISTS (SELECT FROM account)
  OR EXISTS (SELECT FROM site WHERE account_id IS NOT NULL))`;

/**
 * Applies accounts and plans to the result of every change, in its transaction. It compares the rows with the newest
 * revision, so it also covers undo, restores, imports and change sets, which call no service or call several.
 */
@Injectable()
export class AccountRules {
  constructor(
    private readonly history: ConfigurationHistory,
    private readonly revisions: RevisionRepository,
  ) {}

  async enforce(tx: EntityManager, { actor, action }: ChangeFrame): Promise<void> {
    const pairs = await this.lockChanged(tx);
    const ids = await findChangedAccountIds(tx, pairs);
    if (ids.length === 0) return;
    const accounts = await readAccounts(tx, ids);
    const sites = await readEntities(tx, SiteEntity, 'WHERE account_id = ANY ($1) ORDER BY name', [ids]);
    // A rollback must never fail. It stays within the plans, because its accounts could not grow while it waited.
    if (action !== ROLL_BACK_ACTION) {
      if (isSiteOwner(actor)) accounts.forEach(assertAccountIsActive);
      assertConsistent(accounts, sites);
      await this.assertWithinPlans(tx, accounts, pairs);
    }
    for (const account of accounts) {
      const own = sites.filter(({ accountId }) => accountId === account.id);
      await updateSites(tx, account, own, pairs);
    }
  }

  /** Returns the changed objects that can concern accounts. If there are any, it locks all accounts until the commit. */
  private async lockChanged(tx: EntityManager): Promise<ObjectPair[]> {
    if ((await preparedRows(tx, MAY_CONCERN_ACCOUNTS)).length === 0) return [];
    const pairs = (await this.history.pending(tx)).filter(({ type }) => CONCERNED_TYPES.has(type));
    // Only an undo, a restore or a rollback does not have this lock yet.
    if (pairs.length > 0) await lockUntilCommit(tx, 'hosting');
    return pairs;
  }

  private async assertWithinPlans(
    tx: EntityManager,
    accounts: readonly Account[],
    pairs: readonly ObjectPair[],
  ): Promise<void> {
    const accountIds = accounts.map(({ id }) => id);
    const holdings = await readHoldings(tx, accountIds, listIdsOf(pairs, 'site'));
    const before = countHoldings(revertHoldings(holdings, pairs));
    const after = countHoldings(holdings);
    for (const account of accounts) {
      const sentences = describeGrowthBeyond(account.plan, before(account.id), after(account.id));
      if (sentences.length > 0) throw await refuseExcess(tx, account, sentences);
    }
    const changedIds = listIdsOf(pairs, 'account');
    const changed = accounts.filter(({ id }) => changedIds.includes(id) || listGrown(before(id), after(id)).length > 0);
    if (changed.length > 0) await this.assertNoRollbackPending(tx, changed);
  }

  /** What an unconfirmed revision has freed or added is not available yet, because a rollback would take it back. */
  private async assertNoRollbackPending(tx: EntityManager, accounts: readonly Account[]): Promise<void> {
    const waiting = await this.revisions.unconfirmed(tx);
    if (waiting === null) return;
    const heldIds = await findChangedAccountIds(tx, await this.history.between(tx, waiting.number - 1, waiting.number));
    const held = accounts.find(({ id }) => heldIds.includes(id));
    if (held === undefined) return;
    const message = `Revision ${waiting.number} changed the account ${held.name} and is waiting for confirmation.`;
    throw new DomainError('revision-unconfirmed', message, {
      hint: 'Try again after it has been confirmed or rolled back.',
    });
  }
}

function assertConsistent(accounts: readonly Account[], sites: readonly SiteEntity[]): void {
  const orphans = sites.filter(({ accountId }) => !accounts.some(({ id }) => id === accountId));
  if (orphans.length > 0)
    throw new DomainError('conflict', `The account of these sites would not exist: ${namesIn(orphans)}.`, {
      hint: 'Bring the account back first, or take the sites out of it.',
    });
  for (const { id, name, spec, plan } of accounts) {
    if (spec.plan !== '' && plan === null)
      throw new DomainError('conflict', `The plan of the account ${name} would not exist.`, {
        hint: 'Bring the plan back first, or give the account another plan.',
      });
    const served = sites.filter(({ accountId, state }) => accountId === id && state !== 'archived');
    if (spec.state === 'terminated' && served.length > 0)
      throw new OwnerConflict(`The account ${name} is terminated, so it cannot serve ${namesIn(served)}.`, {
        hint: 'Resume the account first.',
      });
  }
}

/** Passes the account's suspension and the limits of its plan on to its sites. */
async function updateSites(
  tx: EntityManager,
  account: Account,
  sites: readonly SiteEntity[],
  pairs: readonly ObjectPair[],
): Promise<void> {
  const formerPlan = await readFormerPlan(tx, account, pairs);
  for (const site of sites) {
    const { state, isSuspendedWithAccount } = followSuspension(site, account);
    const limits = followPlan(site.limits, formerPlan, account.plan?.spec);
    const isSame = state === site.state && isSuspendedWithAccount === site.isSuspendedWithAccount;
    if (isSame && isDeepStrictEqual(limits, site.limits)) continue;
    await tx.update(SiteEntity, site.id, { state, isSuspendedWithAccount, limits });
  }
}
