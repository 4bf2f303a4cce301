import type { MailSection } from '#libs/contracts';

export const POSTFIX_MASTER = '/usr/lib/postfix/sbin/master';

/** Lists the files that the mail service needs, with the Debian package of each. */
export const listMailNeeds = ({ relay }: Pick<MailSection, 'relay'>): Readonly<Record<string, string>> => ({
  [POSTFIX_MASTER]: 'postfix',
  '/usr/lib/dovecot/imap': 'dovecot-imapd',
  '/usr/lib/dovecot/pop3': 'dovecot-pop3d',
  '/usr/lib/dovecot/lmtp': 'dovecot-lmtpd',
  '/usr/bin/sievec': 'dovecot-sieve',
  '/usr/bin/rspamd': 'rspamd',
  ...(relay?.login ? { '/usr/share/doc/libsasl2-modules': 'libsasl2-modules' } : {}),
});
