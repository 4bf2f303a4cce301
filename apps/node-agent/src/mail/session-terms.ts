import { readFile } from 'node:fs/promises';
import { z } from 'zod';
import type { MailPlaces, MailPlan } from '#libs/mail';
import { replaceFile } from '../shared/run-files.js';

/** What the open sessions of the mailboxes rely on. It is kept in a file, because sessions outlive the agent. */
const sessionTerms = z.array(
  z.object({
    address: z.string(),
    passwordHash: z.string().nullable(),
    generation: z.int().optional(),
    site: z.object({ uid: z.int(), directory: z.string(), isOnHold: z.boolean() }),
  }),
);

const pathOf = ({ run }: MailPlaces): string => `${run}/session-terms.json`;

/** Call this once the sessions that do not fit this plan have ended. */
export const recordSessionTerms = (places: MailPlaces, { mailboxes }: MailPlan): Promise<void> =>
  replaceFile(pathOf(places), JSON.stringify(sessionTerms.parse(mailboxes)));

export interface RevokedSessions {
  /** The users of the sites whose mailboxes must no longer be written where they were. */
  readonly uids: Set<number>;
  /** The mailboxes whose login is outdated, with the user of their site. */
  readonly logins: Map<string, number>;
}

/** Finds the open sessions that must end. */
export async function findRevokedSessions(places: MailPlaces, { mailboxes }: MailPlan): Promise<RevokedSessions> {
  const before = await readFile(pathOf(places), 'utf8')
    .then((text) => sessionTerms.parse(JSON.parse(text)))
    .catch(() => null);
  if (before === null) return { uids: new Set(mailboxes.map(({ site }) => site.uid)), logins: new Map() };
  const remaining = new Map(mailboxes.map((mailbox) => [mailbox.address, mailbox]));
  const sites = new Map(mailboxes.map(({ site }) => [site.uid, site]));
  const revoked: RevokedSessions = { uids: new Set(), logins: new Map() };
  for (const { address, passwordHash, generation, site } of before) {
    const [now, siteNow] = [remaining.get(address), sites.get(site.uid)];
    const isKept = now?.site.uid === site.uid && now.passwordHash === passwordHash && now.generation === generation;
    if (passwordHash !== null && !isKept) revoked.logins.set(address, site.uid);
    const isNewlyOnHold = siteNow?.isOnHold === true && !site.isOnHold;
    const isNewlySuspended = siteNow?.isSuspended === true && passwordHash !== null;
    if (siteNow?.directory !== site.directory || isNewlyOnHold || isNewlySuspended) revoked.uids.add(site.uid);
  }
  return revoked;
}
