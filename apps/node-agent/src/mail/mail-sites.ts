import type { ServedSite } from '#libs/contracts';
import type { MailPlan, MailSite } from '#libs/mail';
import { limitsOf } from '../sites/php/resource-limits.js';

/** Describes the sites by their ids. `failedStores` names the stores that this node cannot use. */
export const toMailSites = (
  served: readonly ServedSite[],
  storesDirectory: string,
  failedStores: readonly string[],
): Map<string, MailSite> =>
  new Map(
    served.map((site) => [
      site.id,
      {
        name: site.user,
        uid: site.uid,
        directory: `${storesDirectory}/${site.store}/${site.user}`,
        isSuspended: site.state === 'suspended',
        isOnHold: site.state === 'paused' || site.isMoving === true || failedStores.includes(site.store),
        recipientsPerHour: limitsOf(site).mailsPerHour,
      },
    ]),
  );

/** Returns the users of the sites whose open sessions must end, because a login or the place of a mailbox is outdated. */
export function findRevokedSites(before: MailPlan | null, after: MailPlan): Set<number> {
  const remaining = new Map(after.mailboxes.map((mailbox) => [mailbox.address, mailbox]));
  const revoked = (before ?? after).mailboxes.filter(({ address, passwordHash, site }) => {
    const now = remaining.get(address);
    const isNewlyOnHold = now?.site.isOnHold === true && (before === null || !site.isOnHold);
    const hasLostLogin = passwordHash !== null && now?.passwordHash !== passwordHash;
    return now?.site.directory !== site.directory || hasLostLogin || isNewlyOnHold;
  });
  return new Set(revoked.map(({ site }) => site.uid));
}
