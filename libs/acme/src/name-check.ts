import { randomBytes } from 'node:crypto';
import type { CaaRecord } from 'node:dns';
import type { Resolver } from 'node:dns/promises';
import { isIPv6 } from 'node:net';
import { canonicalAddress, isPublicAddress } from '#libs/domain';
import { messageOf } from '#libs/errors';
import { exchange } from './exchange.js';

export interface NameCheckContext {
  readonly resolver: Pick<Resolver, 'resolve4' | 'resolve6' | 'resolveCaa' | 'resolveNs'>;
  /** The addresses that are known to lead to the cluster. */
  readonly ownAddresses: readonly string[];
  /** Whether an address belongs to a trusted proxy, which may or may not pass a name on to the cluster. */
  readonly isProxy?: (address: string) => boolean;
  readonly thumbprint: string;
  /** The port at which the CA fetches challenges. */
  readonly port: number;
  /** The port to which a redirect to HTTPS leads; 443 by default. */
  readonly httpsPort?: number;
  readonly signal: AbortSignal;
}

export type NameCheck =
  /** `allowedIssuers` are those in the name's CAA records, or null if any CA may issue. */
  | { readonly isReady: true; readonly allowedIssuers: readonly string[] | null }
  | {
      readonly isReady: false;
      readonly reason: string;
      /** The check itself failed, so the name may well be fine. */
      readonly isTransient: boolean;
      /** The name has no address, or its address is that of a proxy or of another service. */
      readonly isElsewhere?: boolean;
    };

const FETCH_TIMEOUT_MS = 5000;
const MAX_ADDRESSES = 16;
const CAA_CRITICAL = 128;
const CAA_TAGS = ['critical', 'type', 'issue', 'issuewild', 'issuemail', 'iodef', 'contactemail', 'contactphone'];

const NO_UNDERSCORES = 'CAs do not issue certificates for names with an underscore.';

export const isWildcard = (name: string): boolean => name.startsWith('*.');

const notReady = (reason: string, isTransient = false): NameCheck => ({ isReady: false, reason, isTransient });
const elsewhere = (reason: string, isTransient = false): NameCheck => ({
  isReady: false,
  reason,
  isTransient,
  isElsewhere: true,
});

/**
 * Predicts whether a CA can validate a name, without asking the CA. One bad name fails a whole order, and CAs limit the
 * number of failures.
 */
export async function checkName(name: string, context: NameCheckContext): Promise<NameCheck> {
  if (name.includes('_')) return notReady(NO_UNDERSCORES);
  const { resolver, ownAddresses } = context;
  try {
    const found = await Promise.all([lookUp('A', resolver.resolve4(name)), lookUp('AAAA', resolver.resolve6(name))]);
    const addresses = found.flat().slice(0, MAX_ADDRESSES).map(canonicalAddress);
    if (addresses.length === 0)
      return elsewhere(`It has no DNS record. Add one for ${ownAddresses[0] ?? 'the cluster'}.`);
    const proxies = addresses.filter((address) => !ownAddresses.includes(address) && context.isProxy?.(address));
    const faults = await Promise.all([
      ...addresses
        .filter((address) => !proxies.includes(address))
        .map((address) => checkAddress(name, address, context)),
      checkProxies(name, proxies, context),
    ]);
    return (
      faults.find((fault) => fault !== null) ?? { isReady: true, allowedIssuers: await findIssuers(name, context) }
    );
  } catch (error) {
    return notReady(messageOf(error), true);
  }
}

/** Predicts whether a CA can validate a wildcard through a zone that the cluster serves with these name servers. */
export async function checkWildcard(
  name: string,
  { domain, nameServers }: { readonly domain: string; readonly nameServers: readonly string[] },
  context: NameCheckContext,
): Promise<NameCheck> {
  if (name.includes('_')) return notReady(NO_UNDERSCORES);
  try {
    const found = await lookUp('NS', context.resolver.resolveNs(domain));
    if (found.length === 0 || found.some((server) => !nameServers.includes(server.toLowerCase())))
      return notReady(`${domain} is not delegated to this cluster. Enter ${nameServers.join(', ')} at its registrar.`);
    return { isReady: true, allowedIssuers: await findIssuers(name, context) };
  } catch (error) {
    return notReady(messageOf(error), true);
  }
}

async function lookUp<Entry>(type: string, query: Promise<Entry[]>): Promise<Entry[]> {
  try {
    return await query;
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : messageOf(error);
    if (code === 'ENODATA' || code === 'ENOTFOUND') return [];
    throw new Error(`The DNS lookup of its ${type} records failed (${code}). Check its name servers.`, {
      cause: error,
    });
  }
}

async function checkAddress(name: string, address: string, context: NameCheckContext): Promise<NameCheck | null> {
  const isOwn = context.ownAddresses.includes(address);
  const record = `Its ${isIPv6(address) ? 'AAAA' : 'A'} record points to ${address}`;
  const advice = 'Change or remove the record.';
  // A customer's DNS record must not make the manager send requests into the cluster's private networks.
  if (!isOwn && !isPublicAddress(address))
    return notReady(`${record}, which is not an address of the cluster. ${advice}`);
  const answer = await fetchChallenge(name, address, context);
  // A director cannot connect to its own virtual IP, and many routers do not loop back to their public address.
  if (answer === null)
    return isOwn ? null : notReady(`${record}, which does not answer on port ${context.port}. ${advice}`);
  if (answer.isCorrect) return null;
  return isOwn
    ? notReady(`The cluster does not answer the CA's challenge yet (status ${answer.status}).`, true)
    : notReady(`${record}, where another server answers. ${advice}`);
}

/** One answer is enough, because a CDN publishes IPv6 addresses, which a manager without IPv6 cannot reach. */
async function checkProxies(
  name: string,
  addresses: readonly string[],
  context: NameCheckContext,
): Promise<NameCheck | null> {
  if (addresses.length === 0) return null;
  const answers = await Promise.all(addresses.map((address) => fetchChallenge(name, address, context)));
  const subject = `It points to a trusted proxy (${addresses.join(', ')})`;
  if (answers.every((answer) => answer === null))
    return elsewhere(`${subject}, which does not answer on port ${context.port}.`, true);
  const wrong = answers.find((answer) => answer?.isCorrect === false);
  if (!wrong) return null;
  const advice = 'Let the proxy pass /.well-known/acme-challenge/ to the cluster over plain HTTP.';
  return elsewhere(`${subject}, which gives a wrong answer (status ${wrong.status}). ${advice}`, wrong.status >= 500);
}

/** Requests a made-up challenge for `name` at `address`, as a CA would. Returns null if nothing answers. */
export async function fetchChallenge(
  name: string,
  address: string,
  { thumbprint, port, httpsPort = 443, signal }: Pick<NameCheckContext, 'thumbprint' | 'port' | 'httpsPort' | 'signal'>,
): Promise<{ readonly status: number; readonly isCorrect: boolean } | null> {
  const token = randomBytes(32).toString('base64url');
  const path = `/.well-known/acme-challenge/${token}`;
  const host = isIPv6(address) ? `[${address}]` : address;
  const request = {
    headers: { host: name, 'user-agent': 'Directorate' },
    maxBytes: 1024,
    timeoutMs: FETCH_TIMEOUT_MS,
    signal,
  };
  let answer = await exchange(new URL(`http://${host}:${port}${path}`), request).catch(() => null);
  // CDNs often redirect everything to HTTPS. CAs follow that redirect, and accept any certificate there.
  if (answer?.headers.location === `https://${name}${path}`) {
    const secure = { ...request, servername: name, rejectUnauthorized: false };
    answer = (await exchange(new URL(`https://${host}:${httpsPort}${path}`), secure).catch(() => null)) ?? answer;
  }
  return answer && { status: answer.status, isCorrect: answer.text.trim() === `${token}.${thumbprint}` };
}

/** The closest name with CAA records decides (RFC 8659 section 3). */
async function findIssuers(name: string, { resolver }: NameCheckContext): Promise<string[] | null> {
  const labels = name.split('.');
  for (let first = isWildcard(name) ? 1 : 0; first < labels.length - 1; first++) {
    const records = await lookUp('CAA', resolver.resolveCaa(labels.slice(first).join('.')));
    if (records.length > 0) return readIssuers(records, isWildcard(name));
  }
  return null;
}

function readIssuers(records: readonly CaaRecord[], isForWildcard: boolean): string[] | null {
  const isUnknown = (record: CaaRecord): boolean =>
    Object.keys(record).some((tag) => !CAA_TAGS.includes(tag.toLowerCase()));
  if (records.some((record) => record.critical >= CAA_CRITICAL && isUnknown(record))) return [];
  const tag = isForWildcard && records.some(({ issuewild }) => issuewild !== undefined) ? 'issuewild' : 'issue';
  const issuers = records.flatMap((record) => record[tag]?.replace(/;.*/s, '').trim().toLowerCase() ?? []);
  return issuers.length === 0 ? null : issuers.filter((issuer) => issuer !== '');
}
