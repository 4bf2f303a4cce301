import { isIP } from 'node:net';
import { domainToASCII, domainToUnicode } from 'node:url';
import { domainName, directoryName } from '#libs/contracts';
import { isServiceUser } from './service-users.js';

/** A domain in ASCII form, or the reason why the text is not a domain. */
export type DomainInput = { readonly domain: string } | { readonly refusal: string };

/**
 * DNS allows 253 characters. The rest is for the names that are derived from a domain, such as that of its DKIM key,
 * and for the extensions of the files that are named after it.
 */
export const DOMAIN_MAX_LENGTH = 220;
export const DOMAIN_TOO_LONG = `must not be longer than ${DOMAIN_MAX_LENGTH} characters in its ASCII form`;

const WWW = 'www.';
const DOTS = /[。．｡]/g;

/**
 * Parses a domain as users type it: `https://Bücher.Example./shop` becomes `xn--bcher-kva.example`. A leading `www.` is
 * dropped, because a site is served both with and without it.
 */
export function readDomain(text: string): DomainInput {
  const refuse = (refusal: string): DomainInput => ({ refusal });
  const typed = text.trim().replaceAll(DOTS, '.');
  if (typed === '') return refuse('is empty');
  const host = typed
    .replace(/^[a-z][a-z0-9+.-]*:\/\//i, '')
    .replace(/[/?#].*$/s, '')
    .replace(/\.$/, '');
  if (host.includes('@')) return refuse('is a mail address, not a domain');
  if (isIP(host.replaceAll(/[[\]]/g, '')) !== 0) return refuse('is an IP address, not a domain');
  const named = host.replace(/:\d{1,5}$/, '').replace(/\.$/, '');
  const isWildcard = named.startsWith('*.');
  const bare = isWildcard ? named.slice(2) : named;
  // The URL rules would turn a name that ends in a number into an IPv4 address.
  const ascii = /(^|\.)(\d+|0x[\da-f]*)$/i.test(bare) ? '' : domainToASCII(bare);
  const domain = isWildcard ? `*.${ascii}` : withoutWww(ascii);
  if (ascii !== '' && !ascii.includes('.')) return refuse('has no dot: a domain is a name such as shop.example');
  return domainName.safeParse(domain).success ? { domain } : refuse('is not a domain such as shop.example');
}

const withoutWww = (domain: string): string =>
  domain.startsWith(WWW) && domain.slice(WWW.length).includes('.') ? domain.slice(WWW.length) : domain;

/** All names that visitors of these domains may use: each with and without `www.`. */
export const servedNames = (domains: readonly string[]): string[] =>
  domains.flatMap((domain) => (domain.startsWith('*.') ? [domain] : [domain, `${WWW}${domain}`]));

/** Converts a domain to its Unicode form for display, such as `bücher.example`. */
export const shownDomain = (domain: string): string =>
  domain.startsWith('*.') ? `*.${domainToUnicode(domain.slice(2))}` : domainToUnicode(domain);

/** Names that systems use for their own users and groups, or that would be misleading. */
const RESERVED: ReadonlySet<string> = new Set([
  'root',
  'daemon',
  'bin',
  'sys',
  'sync',
  'games',
  'man',
  'lp',
  'mail',
  'news',
  'uucp',
  'proxy',
  'backup',
  'list',
  'irc',
  'gnats',
  'nobody',
  'nogroup',
  'adm',
  'tty',
  'disk',
  'kmem',
  'dialout',
  'fax',
  'voice',
  'cdrom',
  'floppy',
  'tape',
  'sudo',
  'audio',
  'dip',
  'operator',
  'src',
  'shadow',
  'utmp',
  'video',
  'sasl',
  'plugdev',
  'staff',
  'users',
  'wheel',
  'input',
  'kvm',
  'render',
  'sgx',
  'crontab',
  'netdev',
  'messagebus',
  'sshd',
  'ssh',
  'ntp',
  'ntpsec',
  'chrony',
  'polkitd',
  'dnsmasq',
  'tcpdump',
  'tss',
  'uuidd',
  'halt',
  'shutdown',
  'ftp',
  'http',
  'https',
  'www',
  'www-data',
  'nginx',
  'apache',
  'apache2',
  'httpd',
  'php',
  'php-fpm',
  'mysql',
  'mariadb',
  'postgres',
  'redis',
  'memcache',
  'memcached',
  'mongodb',
  'postfix',
  'dovecot',
  'dovenull',
  'exim',
  'debian-exim',
  'vmail',
  'opendkim',
  'named',
  'bind',
  'unbound',
  'statd',
  'rpc',
  'rpcuser',
  'nfsnobody',
  'nfs',
  'haproxy',
  'keepalived',
  'docker',
  'admin',
  'administrator',
  'toor',
  'guest',
  'default',
  'directorate',
  'store',
  'stores',
  'lost-found',
  'archive',
  'keepalived-script',
  'systemd-network',
  'systemd-resolve',
  'systemd-timesync',
  'systemd-coredump',
  'html',
  'tmp',
]);

/** Whether a name is unavailable to sites because the system uses it or may use it. */
export const isReservedUser = (name: string): boolean =>
  RESERVED.has(name) || /^(systemd|directorate|archived?)-/.test(name);

const NAME_MAX = 24;
/** Second-level labels that act like a top-level domain, so that the name for `shop.co.uk` is `shop`. */
const SECOND_LEVEL = /^(co|com|org|net|ac|gov|edu|or|ne|gob|gov|nom)$/;
const LETTERS: Readonly<Record<string, string>> = {
  ß: 'ss',
  æ: 'ae',
  œ: 'oe',
  ø: 'o',
  đ: 'd',
  ł: 'l',
  ı: 'i',
  þ: 'th',
};

/** A login name for the site of a domain, such as `shop`, or `shop2` where that is taken. */
export function userNameFor(domain: string, isTaken: (name: string) => boolean): string {
  const labels = shownDomain(domain.replace(/^\*\./, '')).split('.').slice(0, -1);
  if (labels.length > 1 && SECOND_LEVEL.test(labels.at(-1) ?? '')) labels.pop();
  const plain = labels
    .join('-')
    .toLowerCase()
    .replaceAll(/[ßæœøđłıþ]/g, (letter) => LETTERS[letter] ?? '')
    .normalize('NFKD')
    .replaceAll(/\p{M}/gu, '')
    .replaceAll(/[^a-z0-9]+/g, '-')
    .replaceAll(/^-+|-+$/g, '');
  const stem = trimmed(plain === '' ? 'site' : /^[a-z]/.test(plain) ? plain : `site-${plain}`);
  const isFree = (name: string): boolean =>
    directoryName.safeParse(name).success && !isReservedUser(name) && !isServiceUser(name) && !isTaken(name);
  for (let number = 1; ; number += 1) {
    const name = number === 1 ? stem : `${stem}${/\d$/.test(stem) ? '-' : ''}${number}`;
    if (isFree(name)) return name;
  }
}

const trimmed = (name: string): string => name.slice(0, NAME_MAX).replace(/-+$/, '');
