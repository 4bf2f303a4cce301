import { domainOf, localPartOf } from './addresses.js';

export interface MailPlaces {
  /** For the configuration and the sockets. It is written again after a reboot. */
  readonly run: string;
  /** For logs and caches, which stay on this node. */
  readonly data: string;
  /** The directory in which this node mounts the stores. */
  readonly stores: string;
  /** The script with which sites send mail. */
  readonly sendmail: string;
}

/** The selector of a domain's first key. */
export const DKIM_SELECTOR = 'directorate';
/** By this name, rspamd recognises the messages that Postfix has written itself. No host name has an underscore. */
export const BOUNCE_DAEMON_NAME = 'own_bounce';
/** The subdirectories with the files that rspamd reads for each message. */
export const RSPAMD_DIRECTORIES = ['dkim', 'domains', 'logins', 'routing', 'settings', 'sites'] as const;

/** The parts of Postfix's queue that hold messages. They are links into a store, while its sockets stay on the node. */
export const QUEUE_DIRECTORIES = ['active', 'bounce', 'corrupt', 'defer', 'deferred', 'flush', 'hold', 'incoming', 'maildrop', 'saved', 'trace'] as const; // prettier-ignore

/**
 * Below Postfix's configuration, the one for checking the queue before Postfix starts. It names no log file: with
 * Postfix's log server stopped, postsuper would open the file after giving up root, and fail at its first message.
 */
export const POSTSUPER_DIRECTORY = 'postsuper';

type PathName =
  | 'postfix' | 'postsuper' | 'spool' | 'postfixData' | 'postfixLog' | 'postfixCheck' | 'postfixPid'
  | 'dovecot' | 'dovecotConfig' | 'dovecotRun' | 'dovecotLog' | 'dovecotPid' | 'blockList' | 'sieve'
  | 'rspamd' | 'rspamdData' | 'rspamdLog' | 'recipientCounts'
  | 'sockets' | 'authSocket' | 'lmtpSocket' | 'siteSockets' | 'quotaSocket' | 'milterSocket' | 'certificate' | 'logs'; // prettier-ignore
export type MailPaths = Readonly<Record<PathName, string>>;

export const mailPathsOf = ({ run, data }: MailPlaces): MailPaths => ({
  postfix: `${run}/postfix`,
  postsuper: `${run}/postfix/${POSTSUPER_DIRECTORY}`,
  spool: `${data}/spool`,
  postfixData: `${data}/postfix`,
  postfixLog: `${data}/log/postfix.log`,
  postfixCheck: `${data}/spool/private/check`,
  postfixPid: `${data}/spool/pid/master.pid`,
  dovecot: `${run}/dovecot`,
  dovecotConfig: `${run}/dovecot/dovecot.conf`,
  dovecotRun: `${run}/dovecot-run`,
  dovecotLog: `${data}/log/dovecot.log`,
  dovecotPid: `${run}/dovecot-run/master.pid`,
  blockList: `${run}/blocked-addresses`,
  sieve: `${run}/sieve`,
  rspamd: `${run}/rspamd`,
  rspamdData: `${data}/rspamd`,
  rspamdLog: `${data}/log/rspamd.log`,
  recipientCounts: `${run}/recipient-counts`,
  sockets: `${run}/sockets`,
  authSocket: `${run}/sockets/auth`,
  lmtpSocket: `${run}/sockets/lmtp`,
  siteSockets: `${run}/sockets/sites`,
  quotaSocket: `${run}/sockets/quota`,
  milterSocket: `${run}/sockets/milter`,
  certificate: `${run}/certificate.pem`,
  logs: `${data}/log`,
});

/**
 * A mailbox is in its site's directory, so the site's quota, backup, move and removal include it. The later generations
 * of an address are inside the directory of the first, beside its Maildir.
 */
export const mailboxHomeOf = (siteDirectory: string, address: string, generation = 1): string =>
  `${siteDirectory}/mail/${domainOf(address)}/${localPartOf(address)}${generation === 1 ? '' : `/generation-${generation}`}`;
