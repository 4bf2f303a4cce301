import { CATCH_ALL } from '#libs/contracts';
import { domainOf, localPartOf } from './addresses.js';

/** Where the mail for an address ends up. */
export interface RouteEnds {
  readonly mailboxes: readonly string[];
  /** The number of destinations on other servers, for each domain whose forwarders name them. */
  readonly forwards: readonly { readonly domain: string; readonly count: number }[];
}

/** Mail for this form of a mailbox's address is not forwarded. */
export const toUnforwardedAddress = (mailbox: string): string =>
  `${localPartOf(mailbox)}+directorate-local@${domainOf(mailbox)}`;

/** Marks a recipient in a moved domain, so that Postfix sends its mail to the domain's MX. It is removed on the way out. */
export const MX_TAG = 'directorate-mx';

export const toMxAddress = (address: string): string => `${localPartOf(address)}+${MX_TAG}@${domainOf(address)}`;

export const isMxAddress = (address: string): boolean => localPartOf(address).endsWith(`+${MX_TAG}`);

/** Follows the chains of forwarders as Postfix does. `routes` has no destination in a local domain that it lacks. */
export function followRoute(routes: ReadonlyMap<string, readonly string[]>, start: string): RouteEnds {
  const visited = new Set([start]);
  const mailboxes: string[] = [];
  const counts = new Map<string, number>();
  for (const address of visited) {
    for (const destination of routes.get(address) ?? []) {
      const keys = [destination.replace(/\+[^@]*/, ''), `${CATCH_ALL}@${domainOf(destination)}`];
      const next = isMxAddress(destination) ? undefined : keys.find((key) => routes.has(key));
      if (destination === address) mailboxes.push(address);
      else if (next !== undefined) visited.add(next);
      else counts.set(domainOf(address), (counts.get(domainOf(address)) ?? 0) + 1);
    }
  }
  return { mailboxes, forwards: [...counts].map(([domain, count]) => ({ domain, count })) };
}
