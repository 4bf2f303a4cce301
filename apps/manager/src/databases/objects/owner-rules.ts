import type { EntityManager } from 'typeorm';
import { directoryName } from '#libs/contracts';
import { ASK_PROVIDER, DomainError } from '#libs/errors';
import { kindOf, nameDatabase, nounOf } from '#libs/kinds';
import type { Actor } from '../../platform/actor/actor.js';
import { ASK_AN_OPERATOR } from '../../sites/core/granted-change.js';
import { ALL_DEFAULT_LIMITS } from '../../sites/model/site-totals.js';
import { SiteEntity } from '../../sites/model/site.entity.js';
import { readFormerLimits } from '../../sites/objects/former-limits.js';
import { type Claim, readClaims } from '../model/claims.js';

const DEFAULT_QUOTA = kindOf('database').fields.quotaMegabytes.default;

export const refuseQuotaChange = (): DomainError =>
  new DomainError('forbidden', 'Only an operator can change the quota of a database.', ASK_AN_OPERATOR);

/**
 * Returns the quota of a database that the site's owner adds. A removed database returns with its former quota, and a
 * new one gets at most the default and what is left of the site's total.
 */
export async function chooseOwnersQuota(
  tx: EntityManager,
  { siteId, name }: Pick<Claim, 'siteId' | 'name'>,
  wanted: number | undefined,
): Promise<number> {
  const claims = await readClaims(tx, 'database', [siteId]);
  const former = await readFormerLimits(
    tx,
    'database',
    siteId,
    claims.map((claim) => claim.name),
  );
  const quotas = new Map(
    claims.map((claim) => [claim.name, (claim.spec ?? former.get(claim.name))?.quotaMegabytes ?? DEFAULT_QUOTA]),
  );
  const kept = quotas.get(name);
  // A lower quota would free a part of the total that the data still takes up.
  if (kept !== undefined && wanted !== kept && wanted !== undefined) throw refuseQuotaChange();
  if (kept !== undefined) return kept;
  const site = await tx.findOneByOrFail(SiteEntity, { id: siteId });
  const total = site.limits.databaseMegabytes ?? ALL_DEFAULT_LIMITS.databaseMegabytes;
  const used = [...quotas.values()].reduce((sum, quota) => sum + quota, 0);
  const most = total === 0 ? DEFAULT_QUOTA : Math.min(DEFAULT_QUOTA, total - used);
  if (most <= 0) {
    const message = `Only an operator can add a database, because the quotas of the databases of ${site.name}, including removed ones, have reached the site's total of ${total} MiB.`;
    const hasRemoved = claims.some(({ objectId }) => objectId === null);
    const hint = 'Purge a removed database that you no longer need.';
    throw new DomainError('forbidden', message, hasRemoved ? { hint } : ASK_AN_OPERATOR);
  }
  if (wanted === undefined) return most;
  if (wanted > 0 && wanted <= most) return wanted;
  throw new DomainError('forbidden', `Only an operator can give this database more than ${most} MiB.`, ASK_AN_OPERATOR);
}

/** Refuses an owner the name that another site gets with its first database, even if that site does not exist yet. */
export async function assertMayClaimName(
  tx: EntityManager,
  actor: Actor,
  { kind, name, siteId }: Pick<Claim, 'kind' | 'name' | 'siteId'>,
): Promise<void> {
  const wanted = name.toLowerCase();
  const siteName = wanted.slice(wanted.indexOf('_') + 1);
  if (actor.scopes.has('sites:write') || !directoryName.safeParse(siteName).success) return;
  const site = await tx.findOneByOrFail(SiteEntity, { id: siteId });
  if (wanted !== nameDatabase(siteName) || siteName === site.name) return;
  if ((await readClaims(tx, kind, [siteId])).some((claim) => claim.name === name)) return;
  throw new DomainError('forbidden', `The ${nounOf(kind)} name ${name} is reserved for a site named ${siteName}.`, {
    faults: [{ pointer: '/name', message: 'is reserved' }],
    hint: `Choose another name, such as ${site.name}_${siteName}.`,
  });
}

/** What an owner reads instead of the reasons that the nodes report. */
export const SERVICE_DOWN = `The database server is not available. ${ASK_PROVIDER}`;
export const SETUP_FAILED = `It could not be set up. ${ASK_PROVIDER}`;
