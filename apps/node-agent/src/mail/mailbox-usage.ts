import {
  ALMOST_FULL_SHARE,
  MAIL_ANSWER_MAX,
  MAILBOXES_PER_SITE,
  type MailboxUsageAnswer,
  mailboxUsageAnswer,
  type ObservedMailServer,
  TEST_MAILBOX,
} from '#libs/contracts';
import { embedFile } from '#libs/host';
import type { MailPlan, MailSite } from '#libs/mail';
import { readLines } from '../shared/read-lines.js';
import { asSiteUser } from '../shared/site-user.js';

type Usage = MailboxUsageAnswer['mailboxes'];

const SIZES_SCRIPT = embedFile(import.meta.url, './mailbox-sizes.pl');
const MEASURE_MS = 50_000;

/** Measures mailboxes by their files. Asking Dovecot would create indexes, which an import takes as a sign of use. */
export class MailboxUsage {
  /** By the user of the site. A site can create any directory, so its figures count only for its own mailboxes. */
  private readonly bySite = new Map<number, Usage>();
  private isMeasuring = false;
  private known: { readonly plan: MailPlan; readonly full: ObservedMailServer['fullMailboxes'] } | null = null;

  async measureSite({ uid, directory }: MailSite): Promise<Usage> {
    const usage: Usage = [];
    await asSiteUser(uid)('/usr/bin/perl', ['-e', SIZES_SCRIPT, `${directory}/mail`], {
      signal: AbortSignal.timeout(MEASURE_MS),
      output: async (from) => {
        for await (const line of readLines(from, 300)) {
          const [address = '', bytes, count, generation] = line.split(' ');
          const read = {
            address,
            generation: Number(generation),
            usedBytes: Number(bytes),
            messageCount: Number(count),
          };
          const isValid = mailboxUsageAnswer.shape.mailboxes.element.safeParse(read).success;
          if (isValid && !address.startsWith(`${TEST_MAILBOX}@`) && usage.length < 2 * MAILBOXES_PER_SITE)
            usage.push(read);
        }
      },
    });
    this.bySite.set(uid, usage);
    this.known = null;
    return usage;
  }

  /** A site that cannot be measured keeps its last figures. */
  async measureAll({ domains }: MailPlan): Promise<void> {
    if (this.isMeasuring) return;
    this.isMeasuring = true;
    for (const site of new Set(domains.flatMap(({ site, mailboxes }) => (mailboxes.length === 0 ? [] : site))))
      if (!site.isOnHold) await this.measureSite(site).catch(() => undefined);
    this.isMeasuring = false;
  }

  /** Returns the fullest mailboxes, or undefined if none is almost full. */
  listFull(plan: MailPlan): ObservedMailServer['fullMailboxes'] {
    if (this.known?.plan === plan) return this.known.full;
    const measured = plan.mailboxes.flatMap(({ address, generation = 1, site, quotaMegabytes }) => {
      const isOwn = (one: Usage[number]): boolean => one.address === address && one.generation === generation;
      const usedBytes = this.bySite.get(site.uid)?.find(isOwn)?.usedBytes ?? 0;
      const share = quotaMegabytes === 0 ? 0 : usedBytes / (quotaMegabytes * 2 ** 20);
      return share < ALMOST_FULL_SHARE ? [] : { address, usedBytes, share };
    });
    const fullest = measured.toSorted((one, other) => other.share - one.share).slice(0, MAIL_ANSWER_MAX);
    const full = fullest.map(({ address, usedBytes }) => ({ address, usedBytes }));
    this.known = { plan, full: full.length === 0 ? undefined : full };
    return this.known.full;
  }
}
