import { z } from 'zod';
import {
  MAIL_DOMAINS_PER_SITE,
  MAIL_FORWARDERS_PER_SITE,
  MAILBOX_GENERATION_MAX,
  MAILBOXES_PER_SITE,
} from '#libs/kinds';
import { servedMailRelay } from './mail-relay.js';
import { siteImport } from './site-import.js';
import { directoryName, siteUid } from './storage.js';
import { id, instant, line } from './values.js';
import { uplinkIp } from './address-providers.js';

export { MAIL_DOMAINS_PER_SITE, MAIL_FORWARDERS_PER_SITE, MAILBOXES_PER_SITE };

export const MAIL_PORTS = { smtp: 25, pop3: 110, imap: 143, submissions: 465, submission: 587, imaps: 993, pop3s: 995 } as const; // prettier-ignore
export const MESSAGE_MAX_MEGABYTES = 50;
export const DESTINATIONS_PER_FORWARDER = 20;
export const REPLY_MAX_LENGTH = 4000;
/** The most messages of the queue, or lines of the log, in one answer of a node. */
export const MAIL_ANSWER_MAX = 200;

/** Postfix runs as this user, which also owns the directory of the queue on a store. */
export const MAIL_QUEUE_OWNER = 'directorate-mail';
/** The login with which the app servers submit what sites send with `mail()`. */
export const SITES_LOGIN = 'sites';
/** Each mail domain has a hidden mailbox with this name, for `directorate sites verify`. */
export const TEST_MAILBOX = 'directorate-test';
/** The forwarder with this name before the `@` gets the mail for all unknown addresses of its domain. */
export const CATCH_ALL = '*';

const DOMAIN = String.raw`([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)+[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?`;
/** This part of an address is also the name of a directory. */
const LOCAL_PART = String.raw`[a-z0-9_][a-z0-9_'-]*(\.[a-z0-9_'-]+)*`;
const OWN_ADDRESS_RULE = 'Before the @, use only letters, digits, dots, hyphens, underscores and apostrophes';

export const mailDomainName = z.string().max(120).regex(new RegExp(`^${DOMAIN}$`), 'must be a domain, such as shop.example'); // prettier-ignore
export const mailboxAddress = z
  .string()
  .max(160)
  .regex(new RegExp(`^${LOCAL_PART}@${DOMAIN}$`), `must be an address, such as info@shop.example. ${OWN_ADDRESS_RULE}`);
export const forwarderAddress = z
  .string()
  .max(160)
  .regex(
    new RegExp(String.raw`^(\*|${LOCAL_PART})@${DOMAIN}$`),
    `must be an address, such as sales@shop.example, or *@shop.example for a catch-all. ${OWN_ADDRESS_RULE}`,
  );
export const mailDestination = z
  .string()
  .max(254)
  .regex(new RegExp(String.raw`^\w[\w'+=-]*(\.[\w'+=-]+)*@${DOMAIN}$`), 'must be a mail address');
export const replyText = z
  .string()
  .max(REPLY_MAX_LENGTH)
  .regex(/^([^\p{Cc}]|[\t\r\n])*$/u, 'has control characters');

/** The hashes of other servers that a mailbox accepts. Their cost is limited, because all logins share the CPUs. */
export const FOREIGN_MAIL_HASH =
  /^(\$1\$[\w./]{1,8}\$[\w./]{22}|\$[56]\$(rounds=\d{4,5}\$)?[\w./]{1,16}\$[\w./]{43,86}|\$2[aby]\$(0[4-9]|1[0-2])\$[\w./]{53})$/;

/** No password has this hash. A suspended mailbox gets it, which works with the agents of every release. */
export const NO_LOGIN_HASH = `$6$suspended$${'.'.repeat(86)}`;

/** Each new mailbox at an address is the next generation of that address, with messages and contacts of its own. */
export const mailboxGeneration = z.int().min(1).max(MAILBOX_GENERATION_MAX);

const pem = z.string().max(65_536);
/** The manager stores it encrypted. By the time that a node gets it, it is a word without colons. */
const secretWord = z.string().max(1000);

/** How mail clients see the mail directories of a mailbox. */
export const MAILBOX_LAYOUTS = ['dots', 'slashes', 'cpanel'] as const;
export type MailboxLayout = (typeof MAILBOX_LAYOUTS)[number];

const dkimSelector = z.string().regex(/^[a-z0-9-]{1,63}$/);
const servedDkimKey = z.object({ selector: dkimSelector, keyPem: pem });

const servedMailbox = z.object({
  address: mailboxAddress,
  /** As crypt(3) reads it. */
  passwordHash: secretWord,
  /** 0 means no limit. */
  quotaMegabytes: z.int().min(0),
  recipientsPerHour: z.int().min(0),
  /** The out-of-office reply. An empty subject answers with that of the message. */
  reply: z.object({ subject: line(200), text: replyText }).nullable(),
  layout: z.enum(MAILBOX_LAYOUTS).optional(),
  /** Missing for the first. Known to agents since 0.5. */
  generation: mailboxGeneration.optional(),
});

const servedForwarder = z.object({
  address: forwarderAddress,
  destinations: z.array(mailDestination).max(DESTINATIONS_PER_FORWARDER),
});

const servedMailDomain = z.object({
  id,
  /** The site's entry in the section `sites` says where its mailboxes are, and whether they may be used. */
  siteId: id,
  domain: mailDomainName,
  /** False if another provider receives the domain's mail. Mail from the domain is signed in both cases. */
  acceptsMail: z.boolean(),
  /** True if the MX records lead elsewhere, so that mail from the cluster must follow them. Known to agents since 0.5. */
  hasMoved: z.boolean().optional(),
  dkimKeyPem: pem,
  /** Missing for the domain's first key. */
  dkimSelector: dkimSelector.optional(),
  /** While the key is being replaced, mail is also signed with this one. */
  nextDkimKey: servedDkimKey.optional(),
  /** For the name `mail.DOMAIN`. */
  certificate: z.object({ certificatePem: pem, keyPem: pem }).optional(),
  /** The catch-all does not get the mail for these addresses. */
  blockedAddresses: z.array(mailboxAddress).max(MAIL_FORWARDERS_PER_SITE).optional(),
  mailboxes: z.array(servedMailbox).max(MAILBOXES_PER_SITE),
  forwarders: z.array(servedForwarder).max(MAIL_FORWARDERS_PER_SITE),
});

/** The mail service, which runs on the holder of the writer role that has the service's id, or on a single node. */
export const mailSection = z.object({
  id,
  hostName: mailDomainName,
  address: z.ipv4(),
  /** An own address of this node that the service had before. The servers also listen there, for outdated DNS records. */
  formerAddress: z.ipv4().optional(),
  /** The address from which other servers see the service connect. */
  publicAddress: z.ipv4().optional(),
  /** Gets the mail for postmaster and abuse. */
  contact: mailDestination.optional(),
  /** The keys of the host name: one, or two while it is being replaced. */
  dkimKeys: z.array(servedDkimKey).max(2).optional(),
  /** Whether the spam filter uses the lists and maps of rspamd.com. Known to agents since 0.5. */
  usesRspamdServices: z.boolean().optional(),
  /** The store that has the queue. */
  store: z.object({ name: directoryName, isOutside: z.boolean() }),
  /** The id of `MAIL_QUEUE_OWNER`, which no site has. */
  queueUid: siteUid,
  /** True while the queue has not been recovered, so that the service must not start. */
  isOnHold: z.boolean().optional(),
  certificate: z.object({ certificatePem: pem, keyPem: pem }),
  /** The certificate that the app servers have pinned. Known to agents since 0.5. */
  sitesCertificate: z.object({ certificatePem: pem, keyPem: pem }).optional(),
  sitesPassword: secretWord,
  /** Wrong passwords never block these addresses, because all sites share them. */
  appServerAddresses: z.array(z.ipv4()).max(16_384),
  /** Replaces `sitesPassword` for logins, but not as the key of SRS. Known to agents since 0.5. */
  rotatedSitesPassword: secretWord.optional(),
  /** If set, all mail to other servers goes through this relay. */
  relay: servedMailRelay.nullable(),
  domains: z.array(servedMailDomain).max(100_000),
});

/** Lets the only mail node run the service without a writer role. */
export const singleMailSection = z.object({
  /** Of the service's address, which the node adds and announces. Null if the node has that address anyway. */
  prefixLength: z.int().min(1).max(32).nullable(),
  uplinkIp,
});

export const observedMailServer = z.object({
  state: z.enum(['serving', 'standby', 'starting', 'failed']),
  /** Empty for a standby, and for a node that serves without any trouble. */
  detail: line(500),
  /** Null unless the node is serving and has counted them. */
  queuedCount: z.int().min(0).nullable(),
  /** Set if the node has the section `singleMail`. */
  isSingle: z.boolean().optional(),
  /** The mailboxes that have used most of their quota. */
  fullMailboxes: z
    .array(z.object({ address: mailboxAddress, usedBytes: z.int().min(0) }))
    .max(MAIL_ANSWER_MAX)
    .optional(),
});

/** postsuper(1) reads `ALL` as every message, which the minimum length rules out. */
export const mailQueueId = z.string().regex(/^[0-9A-Za-z]{6,30}$/, 'must be the id of a message in the queue');

export const queuedMessage = z.object({
  queueId: mailQueueId,
  at: instant,
  sizeBytes: z.int().min(0),
  /** Empty for a bounce. */
  sender: line(254),
  /** The first recipients that have not been reached yet. */
  recipients: z.array(line(254)).max(3),
  /** Why the last attempt failed. Empty before the first. */
  reason: line(300),
});
export const mailQueueAnswer = z.object({
  total: z.int().min(0),
  messages: z.array(queuedMessage).max(MAIL_ANSWER_MAX),
});

/** Without an id, `retry` applies to all messages. */
export const mailQueueChange = z.discriminatedUnion('action', [
  z.strictObject({ action: z.literal('retry'), queueId: mailQueueId.nullable() }),
  z.strictObject({ action: z.literal('delete'), queueId: mailQueueId }),
]);

export const mailSearch = z.strictObject({ text: line(254).min(3) });
export const mailTraceAnswer = z.object({
  lines: z.array(z.object({ at: instant, text: line(800) })).max(MAIL_ANSWER_MAX),
});

export const mailTest = z.strictObject({ domain: mailDomainName });
export const mailTestAnswer = z.object({ isDelivered: z.boolean(), reason: line(500) });

/** The source, and the site's domains whose mail is to be read from it. */
export const cpanelMailQuestion = z.strictObject({
  source: siteImport.shape.source,
  domains: z.array(mailDomainName).max(200),
  /** Lists the mailboxes of the format mdbox too, although their messages cannot be copied. Needs release 0.4. */
  allowsMdbox: z.boolean().optional(),
});
export const cpanelMail = z.object({
  domains: z.array(servedMailDomain.pick({ domain: true, acceptsMail: true, blockedAddresses: true })).max(200),
  mailboxes: z
    .array(
      z.object({
        address: mailboxAddress,
        /** Null if the password cannot be kept. */
        passwordHash: z.string().regex(FOREIGN_MAIL_HASH).nullable(),
        quotaMegabytes: z.int().min(0),
      }),
    )
    .max(MAILBOXES_PER_SITE),
  forwarders: z.array(servedForwarder).max(MAIL_FORWARDERS_PER_SITE),
  /** What cannot be imported as it is. */
  notes: z.array(line(300)).max(100),
});
export const cpanelMailImport = z.strictObject({
  source: siteImport.shape.source,
  siteId: id,
  addresses: z.array(mailboxAddress).max(MAILBOXES_PER_SITE),
  /** Of the mailboxes that are not the first at their address. Known to agents since 0.5. */
  generations: z.record(mailboxAddress, mailboxGeneration).optional(),
});

export type ServedDkimKey = z.infer<typeof servedDkimKey>;
export type ServedMailbox = z.infer<typeof servedMailbox>;
export type ServedForwarder = z.infer<typeof servedForwarder>;
export type ServedMailDomain = z.infer<typeof servedMailDomain>;
export type MailSection = z.infer<typeof mailSection>;
export type SingleMailSection = z.infer<typeof singleMailSection>;
export type ObservedMailServer = z.infer<typeof observedMailServer>;
export type QueuedMessage = z.infer<typeof queuedMessage>;
export type MailQueueAnswer = z.infer<typeof mailQueueAnswer>;
export type MailTraceAnswer = z.infer<typeof mailTraceAnswer>;
export type MailTestAnswer = z.infer<typeof mailTestAnswer>;
export type CpanelMail = z.infer<typeof cpanelMail>;
