import { createHash } from 'node:crypto';
import { type ServedMailRelay, type ServedSite, SITES_SERVER_NAME } from '#libs/contracts';
import { embedFile } from '../files/embed-file.js';

export interface MailingSite {
  readonly id: string;
  readonly user: string;
  readonly uid: number;
  readonly accountId?: string | undefined;
  /** The mail in the spool is held while the site is suspended, or has the limit 0. */
  readonly state: ServedSite['state'];
  readonly mailsPerHour: number;
  readonly domains: readonly string[];
}

export interface SubmitterSettings {
  /** Gets the socket `submit.sock`, the count of each site, `waiting`, `undelivered`, and `failure` while the relay does not work. */
  readonly directory: string;
  /** Has `USER.log` for each site. */
  readonly logDirectory: string;
  /** Keeps the mail that the relay has not accepted yet. It must survive a reboot. */
  readonly spoolDirectory: string;
  /** The port on the loopback addresses to which the packet filter leads the sites' connections to port 25. */
  readonly smtpPort?: number | undefined;
}

/** The tag of the line in a site's log with which the submitter refuses a message because of the limit. */
export const MAIL_LIMIT_TAG = '[mailsPerHour]';

/** Renders the file that the submitter reads: its settings and the sites, an empty line, and the configuration of msmtp. */
export function renderSubmitterTable(
  settings: SubmitterSettings,
  relay: ServedMailRelay,
  sites: readonly MailingSite[],
): string {
  const { host, port, encryption, login, sender } = relay;
  // With the script's digest in the table, an upgrade of the agent reloads the submitter.
  const digest = createHash('sha256').update(MAIL_SUBMITTER_SCRIPT).digest('hex').slice(0, 16);
  // The cluster's mail service has its own rules for the From header.
  const checksAuthors = relay.ownHostName === undefined ? 1 : 0;
  const rows = [
    [
      settings.directory,
      settings.logDirectory,
      settings.spoolDirectory,
      settings.smtpPort ?? 0,
      sender,
      checksAuthors,
      digest,
    ],
    ...sites.map(({ uid, user, id, accountId, state, mailsPerHour, domains }) => [
      uid,
      user,
      id,
      accountId ?? id,
      state === 'suspended' ? -1 : mailsPerHour,
      ...domains,
    ]),
  ];
  return [
    ...rows.map((row) => row.join('\t')),
    '',
    'account default',
    `host ${host}`,
    `port ${port}`,
    'domain %H',
    'timeout 20',
    `tls ${encryption === 'none' ? 'off' : 'on'}`,
    `tls_starttls ${encryption === 'tls' ? 'off' : 'on'}`,
    ...renderTrust(relay),
    // msmtp removes the outer quotes, and knows no escapes.
    ...(login === null ? [] : ['auth on', `user "${login.user}"`, `password "${login.password}"`]),
    '',
  ].join('\n');
}

function renderTrust({ ownHostName, certificateSha256 }: ServedMailRelay): string[] {
  if (certificateSha256 !== undefined)
    return [`tls_host_override ${SITES_SERVER_NAME}`, `tls_fingerprint ${certificateSha256}`];
  // A mail node of release 0.4 does not have the pinned certificate.
  return ownHostName === undefined ? [] : ['tls_certcheck off'];
}

export const SENDMAIL_SCRIPT = embedFile(import.meta.url, './sendmail.pl');

export const MAIL_SUBMITTER_SCRIPT = [
  embedFile(import.meta.url, './mail-spool.pl'),
  embedFile(import.meta.url, './mail-smtp.pl'),
  embedFile(import.meta.url, './mail-author.pl'),
  embedFile(import.meta.url, './mail-submitter.pl'),
].join('\n');
