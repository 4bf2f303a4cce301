import { MAIL_DOMAINS_PER_SITE, MAIL_FORWARDERS_PER_SITE, MAILBOXES_PER_SITE } from '../mail-limits.js';
import { defineKind } from '../kind.js';

export const mailService = defineKind({
  type: 'mail-service',
  noun: 'mail service',
  plural: 'mail services',
  path: '/api/v1/mail-services',
  scope: 'sites',
  exampleName: 'main',
  isSingle: true,
  fields: {
    hostName: {
      type: 'text',
      label: 'Host name',
      help: 'The name in MX records, in the certificate and in the settings of mail clients.',
      example: 'mail.hosting.example',
      isColumn: true,
    },
    address: {
      type: 'text',
      label: 'Address',
      help: 'An unused IPv4 address in the network of the nodes with the role mail, which moves with the service. If empty, a cluster with one manager uses the node address of the mail node.',
      default: '',
      example: '192.0.2.25',
      isColumn: true,
    },
    publicAddress: {
      type: 'text',
      label: 'Public address',
      help: 'Behind 1:1 NAT: the address at which the internet reaches the service. A node address brings its own.',
      example: '203.0.113.25',
      default: '',
      isRare: true,
    },
    store: {
      type: 'reference',
      kind: 'store',
      label: 'Store',
      help: 'The store that holds the queue. Mailboxes are on the stores of their sites.',
      isColumn: true,
    },
    contact: {
      type: 'text',
      label: 'Contact',
      help: 'Gets the mail for postmaster and abuse, at the host name and in all domains whose sites do not use these names.',
      example: 'admin@hosting.example',
      default: '',
    },
  },
});

export const mailDomain = defineKind({
  type: 'mail-domain',
  noun: 'mail domain',
  plural: 'mail domains',
  path: '/api/v1/mail-domains',
  scope: 'sites',
  exampleName: 'shop.example',
  owner: 'site',
  maxPerSite: MAIL_DOMAINS_PER_SITE,
  fields: {
    acceptsMail: {
      type: 'boolean',
      label: 'Accepts mail',
      help: "Turn this off if another provider receives the domain's mail. Mail from the domain is signed in both cases.",
      default: true,
      flags: {
        on: ['--accept-mail', "receive the domain's mail here"],
        off: ['--sign-only', 'leave receiving to another provider'],
      },
      isColumn: true,
    },
    blockedAddresses: {
      type: 'text',
      isList: true,
      label: 'Blocked addresses',
      help: 'Mail for these addresses is refused although the domain has a catch-all.',
      example: 'former@shop.example',
      default: '',
      isRare: true,
    },
  },
});

export const mailbox = defineKind({
  type: 'mailbox',
  noun: 'mailbox',
  plural: 'mailboxes',
  path: '/api/v1/mailboxes',
  scope: 'sites',
  exampleName: 'info@shop.example',
  owner: 'site',
  maxPerSite: MAILBOXES_PER_SITE,
  fields: {
    password: {
      type: 'secret',
      label: 'Password',
      help: 'The password, or its MD5, SHA-256, SHA-512 or bcrypt hash from the password file of another server.',
      formHelp: 'At least 8 characters.',
      minLength: 8,
      maxLength: 200,
      isGenerated: true,
    },
    quotaMegabytes: {
      type: 'integer',
      label: 'Quota (MiB)',
      help: 'The size in MiB above which the mailbox refuses mail, or 0 for no limit.',
      min: 0,
      max: 10_000_000,
      default: 1024,
      isColumn: true,
    },
    recipientsPerHour: {
      type: 'integer',
      label: 'Recipients per hour',
      help: "To how many recipients the mailbox may send in an hour. The site's limit also applies.",
      min: 0,
      max: 1_000_000,
      default: 100,
      isRare: true,
    },
    replyText: {
      type: 'text',
      hasLines: true,
      label: 'Out-of-office reply',
      help: 'While this is not empty, each sender gets it once a week.',
      example: 'I am back on Monday.',
      default: '',
    },
    replySubject: {
      type: 'text',
      label: 'Subject of the reply',
      help: 'By default, the reply repeats the subject of the message.',
      example: 'Out of office',
      default: '',
      isRare: true,
    },
    layout: {
      type: 'choice',
      choices: ['dots', 'slashes', 'cpanel'],
      label: 'Layout',
      help: 'How mail clients see a subfolder: Work.2026 with dots, Work/2026 with slashes, or INBOX.Work.2026 with cpanel. After a change, clients download their mail again.',
      default: 'dots',
      isRare: true,
    },
  },
});

export const mailForwarder = defineKind({
  type: 'mail-forwarder',
  noun: 'mail forwarder',
  plural: 'mail forwarders',
  path: '/api/v1/mail-forwarders',
  scope: 'sites',
  exampleName: 'sales@shop.example',
  owner: 'site',
  maxPerSite: MAIL_FORWARDERS_PER_SITE,
  fields: {
    destinations: {
      type: 'text',
      isList: true,
      label: 'Destinations',
      help: 'The addresses that get the mail. A mailbox with the same address as the forwarder keeps a copy.',
      example: 'info@shop.example',
      isColumn: true,
    },
  },
});
