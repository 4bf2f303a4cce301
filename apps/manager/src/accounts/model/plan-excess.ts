import type { EntityManager } from 'typeorm';
import { DomainError, OwnerConflict } from '#libs/errors';
import { rowsOf } from '../../platform/database/rows-of.js';
import { type Account, type Plan, readAccountOfSite } from './account.js';
import { readHoldings, readTotals } from './holdings.js';
import { addTotals, COUNTED_KINDS, describeGrowthBeyond, NO_TOTALS, type Totals } from './totals.js';

const UNPURGED_SHOWN = 10;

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

/** Names what an account has deleted but not purged. The lists of sites and databases do not show it. */
async function listUnpurged(tx: EntityManager, accountId: string): Promise<string[]> {
  const sites = await rowsOf<{ id: string; name: string; isDeleted: boolean; needsOperator: boolean }>(
    tx,
    `SELECT id, name, state = 'archived' AS "isDeleted", state <> 'active' AND NOT stopped_by_grant AS "needsOperator"
     FROM site WHERE account_id = $1`,
    [accountId],
  );
  const removed = (await readHoldings(tx, [accountId])).objects.filter(({ kind }) => kind === 'removed-database');
  const listOfSite = ({ id, name, isDeleted, needsOperator }: (typeof sites)[number]): string[] => {
    const databases = removed.flatMap((one) =>
      one.siteId === id ? `the removed database ${one.name} of ${name}` : [],
    );
    const note = needsOperator ? ' (only an operator can purge it)' : '';
    return (isDeleted ? [`the deleted site ${name}`] : databases).map((text) => text + note);
  };
  return sites.flatMap(listOfSite).sort();
}

export async function refuseExcess(
  tx: EntityManager,
  { id, name }: Account,
  sentences: readonly string[],
): Promise<DomainError> {
  const unpurged = (await listUnpurged(tx, id)).slice(0, UNPURGED_SHOWN);
  const advice = 'Remove something, lower a quota, or change to a larger plan.';
  return new OwnerConflict(`This does not fit into the account ${name}. ${sentences.join(' ')}`, {
    hint: unpurged.length === 0 ? advice : `${advice} These count until they are purged: ${unpurged.join(', ')}.`,
  });
}

/** For callers that skip an object which does not fit, instead of letting their whole change fail. */
export async function assertOneMoreFits(tx: EntityManager, siteId: string, kind: string): Promise<void> {
  const [total] = Object.entries(COUNTED_KINDS).find(([, counted]) => counted === kind) ?? [];
  const account = total === undefined ? null : await readAccountOfSite(tx, siteId);
  if (total === undefined || account === null) return;
  const sentences = await findPlanExcess(tx, account, { [total]: 1 });
  if (sentences.length > 0) throw await refuseExcess(tx, account, sentences);
}
