import { createHash } from 'node:crypto';
import { AcmeError, listWords } from '#libs/acme';
import type { KindOf, SpecOf } from '#libs/kinds';
import { shownDomain } from '#libs/sites';
import { type PublicSuffixes, publicSuffixes, withParents } from '../../sites/core/public-suffixes.js';

// The limits have the form of Let's Encrypt's: https://letsencrypt.org/docs/rate-limits/

const HOUR_MS = 3_600_000;
const WEEK_MS = 7 * 24 * HOUR_MS;
const LETS_ENCRYPT = { host: 'acme-v02.api.letsencrypt.org', orders: 300, certificatesPerDomain: 50 };
const CERTIFICATES_PER_SET = 5;
const FAILURES_PER_NAME = 5;

export type LimitSettings = Pick<
  SpecOf<KindOf<'certificate-authority'>>,
  'directoryUrl' | 'ordersPerThreeHours' | 'certificatesPerDomain'
>;

/** A token bucket: it allows `size` uses at once, and refills evenly within `periodMs`. */
export interface RateLimit {
  readonly kind: 'orders' | 'domain' | 'set' | 'failures';
  /** Unique for a CA. */
  readonly key: string;
  /** Infinity if the CA has no known limit. */
  readonly size: number;
  readonly periodMs: number;
  /** What is limited, for messages. */
  readonly title: string;
  /** An order without these names is not subject to the limit. Empty if the limit is for the whole order. */
  readonly names: readonly string[];
  /** Only for the kind `domain`. */
  readonly domain?: string;
}

/** For a CA, a provider's suffix such as `github.io` counts like `co.uk`. */
function findRegisteredDomain(name: string, suffixes: PublicSuffixes): string {
  const names = withParents(name.replace(/^\*\./, ''));
  return names[names.findIndex((one) => suffixes.isShared(one)) - 1] ?? names[0] ?? name;
}

/** Lists the limits that an order for these names is subject to. */
export function listRateLimits(
  settings: LimitSettings,
  names: readonly string[],
  suffixes: PublicSuffixes = publicSuffixes(),
): RateLimit[] {
  const isLetsEncrypt = new URL(settings.directoryUrl).hostname === LETS_ENCRYPT.host;
  const choose = (own: number, published: number): number => (own > 0 ? own : isLetsEncrypt ? published : Infinity);
  const orders = choose(settings.ordersPerThreeHours, LETS_ENCRYPT.orders);
  const perDomain = choose(settings.certificatesPerDomain, LETS_ENCRYPT.certificatesPerDomain);
  const domains = names.map((name) => findRegisteredDomain(name, suffixes));
  return [
    {
      kind: 'orders',
      key: 'orders',
      size: orders,
      periodMs: 3 * HOUR_MS,
      title: `${orders} orders in three hours`,
      names: [],
    },
    ...[...new Set(domains)].map((domain): RateLimit => ({
      kind: 'domain',
      key: `domain ${domain}`,
      size: perDomain,
      periodMs: WEEK_MS,
      title: `${perDomain} certificates a week for names in ${shownDomain(domain)}`,
      names: names.filter((_name, index) => domains[index] === domain),
      domain,
    })),
    {
      kind: 'set',
      key: `set ${createHash('sha256').update(names.toSorted().join()).digest('base64url')}`,
      size: perDomain === Infinity ? Infinity : CERTIFICATES_PER_SET,
      periodMs: WEEK_MS,
      title: `${CERTIFICATES_PER_SET} certificates a week for the same names`,
      names: [],
    },
    ...names.map((name): RateLimit => ({
      kind: 'failures',
      key: `failures ${name}`,
      size: FAILURES_PER_NAME,
      periodMs: HOUR_MS,
      title: `${FAILURES_PER_NAME} failed validations an hour for ${shownDomain(name)}`,
      names: [name],
    })),
  ];
}

/** Whether the orders of different sites count against the limit. */
export const isShared = ({ kind }: RateLimit): boolean => kind === 'orders' || kind === 'domain';

/** Whether a refusal says that a limit is used up. Let's Encrypt also answers `rateLimited`, with 503, when it is busy. */
export const isUsedUp = ({ type, status, message }: AcmeError): boolean =>
  type === 'rateLimited' && (status === 429 || /too many/i.test(message));

/** Finds the shared limit at which the CA would refuse other sites, too. A refusal that quotes a name is about it. */
export function findRefusedLimit(error: unknown, limits: readonly RateLimit[]): RateLimit | undefined {
  if (!(error instanceof AcmeError) || error.refusedNames.size > 0) return undefined;
  const account = limits.find(({ kind }) => kind === 'orders');
  if (error.type === 'userActionRequired') return account;
  if (error.type !== 'rateLimited' || /exact set|failed authorizations|temporarily prevented/i.test(error.message))
    return undefined;
  const words = listWords(error.message);
  const ofDomain = limits.find(({ domain }) => domain !== undefined && words.includes(domain));
  const quotesName = limits.some(({ names }) => names.some((name) => words.includes(name)));
  return ofDomain ?? (quotesName ? undefined : account);
}
