import { createHash } from 'node:crypto';
import type { ServedMailRelay } from '#libs/contracts';
import { embedFile } from '../files/embed-file.js';

export interface MailingSite {
  readonly user: string;
  readonly uid: number;
  readonly mailsPerHour: number;
  readonly domains: readonly string[];
}

export interface SubmitterSettings {
  /** Gets the socket `submit.sock`, the count of each site, and `failure` while the relay does not work. */
  readonly directory: string;
  /** Has `USER.log` for each site. */
  readonly logDirectory: string;
}

/** The tag of the line in a site's log with which the submitter refuses a message because of the limit. */
export const MAIL_LIMIT_TAG = '[mailsPerHour]';

/** Renders the file that the submitter reads: its settings and the sites, an empty line, and the configuration of msmtp. */
export function renderSubmitterTable(
  settings: SubmitterSettings,
  relay: ServedMailRelay,
  sites: readonly MailingSite[],
): string {
  const { host, port, encryption, login, sender, ownHostName } = relay;
  // With the script's digest in the table, an upgrade of the agent reloads the submitter.
  const digest = createHash('sha256').update(MAIL_SUBMITTER_SCRIPT).digest('hex').slice(0, 16);
  const rows = [
    [settings.directory, settings.logDirectory, sender, digest],
    ...sites.map(({ uid, user, mailsPerHour, domains }) => [uid, user, mailsPerHour, ...domains]),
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
    ...(ownHostName === undefined ? [] : ['tls_certcheck off']),
    // msmtp removes the outer quotes, and knows no escapes.
    ...(login === null ? [] : ['auth on', `user "${login.user}"`, `password "${login.password}"`]),
    '',
  ].join('\n');
}

export const SENDMAIL_SCRIPT = embedFile(import.meta.url, './sendmail.pl');

export const MAIL_SUBMITTER_SCRIPT = embedFile(import.meta.url, './mail-submitter.pl');
