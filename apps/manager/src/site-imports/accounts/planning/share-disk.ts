import { formatSize } from '#libs/domain';
import type { PlannedDatabase, PlannedSite } from '../../model/account-import.js';
import type { ImportFacts } from './import-facts.js';

const MIB = 2 ** 20;
/** The rest of a plan's disk space stays free, for the next site or database. */
const HANDED_OUT = 0.8;
/** A site grows faster than a database. */
const SITE_WEIGHT = 3;

export const bytesOfSite = ({ bytes, mail }: PlannedSite): number => mail.reduce((sum, one) => sum + one.bytes, bytes);
const siteNeed = (site: PlannedSite): number => Math.ceil((1.05 * bytesOfSite(site)) / MIB) + 8;
/** Tables with their indexes are larger than their dump, and an empty WordPress already takes 2 MiB. */
const databaseNeed = ({ bytes }: PlannedDatabase): number => Math.ceil((2 * bytes) / MIB) + 16;

/**
 * Gives the new sites and databases quotas that hold their data and fit the account's plan. Without a disk limit they
 * stay as they are. `shortage` says why they do not fit.
 */
export function shareDisk(
  sites: readonly PlannedSite[],
  { plan, totals, sites: present }: Pick<ImportFacts, 'plan' | 'totals' | 'sites'>,
): { readonly sites: readonly PlannedSite[]; readonly shortage: string | null } {
  const limit = plan?.spec.diskMegabytes ?? null;
  if (limit === null) return { sites, shortage: null };
  const isNew = ({ name }: PlannedDatabase): boolean =>
    !present.some(({ objects }) => objects.includes(`database ${name}`));
  const [newSites, newDatabases] = [
    sites.filter((site) => site.isNew),
    sites.flatMap(({ databases }) => databases.filter(isNew)),
  ];
  const needed = [...newSites.map(siteNeed), ...newDatabases.map(databaseNeed)].reduce((sum, need) => sum + need, 0);
  const free = Math.max(0, limit - totals.diskMegabytes);
  if (needed > free) {
    const shortage = `The account needs ${formatSize(needed * MIB)} of disk space, but the plan ${plan?.name} has only ${formatSize(free * MIB)} left. Choose a larger plan, or skip a domain.`;
    return { sites, shortage };
  }
  const extra = Math.floor(
    (HANDED_OUT * (free - needed)) / Math.max(1, SITE_WEIGHT * newSites.length + newDatabases.length),
  );
  const shared = sites.map((site) => ({
    ...site,
    quotaMegabytes: site.isNew ? siteNeed(site) + SITE_WEIGHT * extra : 0,
    databases: site.databases.map((one) => ({
      ...one,
      quotaMegabytes: isNew(one) ? databaseNeed(one) + extra : 0,
    })),
  }));
  return { sites: shared, shortage: null };
}
