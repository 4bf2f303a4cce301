import { z } from 'zod';
import { MAIL_ANSWER_MAX, mailboxAddress, MAILBOXES_PER_SITE, mailboxGeneration } from './mail.js';
import { id, instant, line, port } from './values.js';

/** From this share of its quota on, a mailbox counts as almost full. */
export const ALMOST_FULL_SHARE = 0.9;

export const loginBlocksAnswer = z.object({
  /** `account` is null if the address is blocked for all mailboxes. */
  blocks: z.array(z.object({ address: line(64), account: line(254).nullable(), until: instant })).max(MAIL_ANSWER_MAX),
});
export const loginBlockLifting = z.strictObject({ address: z.ipv4() });

export const mailboxUsageQuestion = z.strictObject({ siteId: id });
export const mailboxUsageAnswer = z.object({
  /** Deleted mailboxes are included while their messages are still there. */
  mailboxes: z
    .array(
      z.object({
        address: mailboxAddress,
        generation: mailboxGeneration.optional(),
        usedBytes: z.int().min(0),
        messageCount: z.int().min(0),
      }),
    )
    .max(2 * MAILBOXES_PER_SITE),
});
/** Without `generation`, which agents know since 0.5, all generations of the address are erased. */
export const mailboxErasure = z.strictObject({
  siteId: id,
  address: mailboxAddress,
  generation: mailboxGeneration.optional(),
});

export const IMAP_ENCRYPTIONS = ['tls', 'starttls'] as const;
export const imapHost = z
  .string()
  .max(253)
  .regex(/^[\dA-Za-z:][\w.:-]*$/, 'must be a host name or an IP address');

/** Another IMAP server, and the logins whose messages are to be copied into mailboxes of a site. */
export const imapFetch = z.strictObject({
  siteId: id,
  host: imapHost,
  port: port.min(1),
  encryption: z.enum(IMAP_ENCRYPTIONS),
  /** If not null, these certificates are trusted instead of the public CAs. */
  caPem: z.string().max(65_536).nullable(),
  skippedFolders: z.array(line(255)).max(50),
  addresses: z.array(mailboxAddress).max(MAILBOXES_PER_SITE),
  /** A JSON array with `user` and `password` for each of `addresses`. The manager stores it encrypted. */
  credentials: z.string().max(1_000_000),
});

export type LoginBlocksAnswer = z.infer<typeof loginBlocksAnswer>;
export type MailboxUsageAnswer = z.infer<typeof mailboxUsageAnswer>;
export type ImapFetch = z.infer<typeof imapFetch>;
