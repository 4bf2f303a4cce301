import type { EntityManager } from 'typeorm';
import { formatSize } from '#libs/domain';
import { kindOf } from '#libs/kinds';
import { readAccountOfSite } from '../../accounts/model/account.js';
import { readTotals } from '../../accounts/model/holdings.js';
import { suggestQuota } from '../../accounts/model/totals.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { readFormerLimits } from '../../sites/objects/former-limits.js';
import { type Claim, readClaims } from '../model/claims.js';

const DEFAULT_QUOTA = kindOf('database').fields.quotaMegabytes.default;

/**
 * Returns the quota of a new database in an account with a disk limit, and undefined for any other database. Unless
 * one is wanted, it gets a share of the free space.
 */
export async function chooseQuotaInAccount(
  tx: EntityManager,
  { siteId, name }: Pick<Claim, 'siteId' | 'name'>,
  wanted: number | undefined,
): Promise<number | undefined> {
  const account = await readAccountOfSite(tx, siteId);
  const limit = account?.plan?.spec.diskMegabytes ?? null;
  if (account === null || limit === null) return undefined;
  if (wanted !== undefined) return wanted;
  // A removed database returns with its data, for which its former quota is still reserved.
  const isRemoved = (await readClaims(tx, 'database', [siteId])).some((claim) => claim.name === name);
  const kept = isRemoved ? (await readFormerLimits(tx, 'database', siteId, [name])).get(name) : undefined;
  const share = suggestQuota(account.plan, await readTotals(tx, account.id), 'databases');
  return kept?.quotaMegabytes || Math.min(DEFAULT_QUOTA, share ?? DEFAULT_QUOTA);
}

/** A quota below the size would free disk space in the account that the data still takes up. */
export function assertHoldsData(quotaMegabytes: number, sizeBytes: number): void {
  if (quotaMegabytes === 0 || quotaMegabytes * 2 ** 20 >= sizeBytes) return;
  const message = `must not be less than the size of the database, ${formatSize(sizeBytes)}`;
  throw invalidInput([{ pointer: '/spec/quotaMegabytes', message }]);
}
