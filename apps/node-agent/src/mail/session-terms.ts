import { readFile } from 'node:fs/promises';
import { z } from 'zod';
import type { MailPlaces, MailPlan } from '#libs/mail';
import { replaceFile } from '../shared/run-files.js';

/** What the open sessions of the mailboxes rely on. It is kept in a file, because sessions outlive the agent. */
const sessionTerms = z.array(
  z.object({
    address: z.string(),
    passwordHash: z.string().nullable(),
    site: z.object({ uid: z.int(), directory: z.string(), isOnHold: z.boolean() }),
  }),
);

const pathOf = ({ run }: MailPlaces): string => `${run}/session-terms.json`;

/** Call this once the sessions that do not fit this plan have ended. */
export const recordSessionTerms = (places: MailPlaces, { mailboxes }: MailPlan): Promise<void> =>
  replaceFile(pathOf(places), JSON.stringify(sessionTerms.parse(mailboxes)));

/** Returns the users of the sites whose open sessions must end, because a login or the place of a mailbox is outdated. */
export async function findRevokedSites(places: MailPlaces, { mailboxes }: MailPlan): Promise<Set<number>> {
  const before = await readFile(pathOf(places), 'utf8')
    .then((text) => sessionTerms.parse(JSON.parse(text)))
    .catch(() => null);
  if (before === null) return new Set(mailboxes.map(({ site }) => site.uid));
  const remaining = new Map(mailboxes.map((mailbox) => [mailbox.address, mailbox]));
  const revoked = before.filter(({ address, passwordHash, site }) => {
    const now = remaining.get(address);
    const isNewlyOnHold = now?.site.isOnHold === true && !site.isOnHold;
    const hasLostLogin = passwordHash !== null && now?.passwordHash !== passwordHash;
    return now?.site.directory !== site.directory || hasLostLogin || isNewlyOnHold;
  });
  return new Set(revoked.map(({ site }) => site.uid));
}
