import type { EntityManager } from 'typeorm';
import { DomainError, OwnerConflict } from '#libs/errors';
import { type Account, type Plan, readAccountOfSite } from './account.js';
import { readTotals } from './holdings.js';
import { addTotals, COUNTED_KINDS, describeGrowthBeyond, NO_TOTALS, type Totals } from './totals.js';

/**
 * Says in one sentence for each total what would be beyond the plan after adding these amounts. For an account that
 * does not exist yet, pass only its plan. This is a preview: every change is checked again in its own transaction.
 */
export async function findPlanExcess(
  tx: EntityManager,
  account: Account | { readonly plan: Plan | null },
  added: Partial<Totals>,
): Promise<string[]> {
  if (account.plan === null) return [];
  const totals = 'id' in account ? await readTotals(tx, account.id) : NO_TOTALS;
  return describeGrowthBeyond(account.plan, totals, addTotals(totals, added));
}

export const refuseExcess = ({ name }: Account, sentences: readonly string[]): DomainError =>
  new OwnerConflict(`This does not fit into the account ${name}. ${sentences.join(' ')}`, {
    hint: 'Remove something, lower a quota, or change to a larger plan. Deleted sites and removed databases count until they are purged.',
  });

/** For callers that skip an object which does not fit, instead of letting their whole change fail. */
export async function assertOneMoreFits(tx: EntityManager, siteId: string, kind: string): Promise<void> {
  const [total] = Object.entries(COUNTED_KINDS).find(([, counted]) => counted === kind) ?? [];
  const account = total === undefined ? null : await readAccountOfSite(tx, siteId);
  if (total === undefined || account === null) return;
  const sentences = await findPlanExcess(tx, account, { [total]: 1 });
  if (sentences.length > 0) throw refuseExcess(account, sentences);
}
