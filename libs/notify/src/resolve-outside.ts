import type { LookupAddress } from 'node:dns';
import { lookup } from 'node:dns/promises';
import { readFile } from 'node:fs/promises';
import { isNodeLocalAddress } from '#libs/domain';

interface Resolver {
  readonly lookup: (name: string) => Promise<LookupAddress[]>;
  readonly readHosts: () => Promise<string>;
}

const SYSTEM: Resolver = {
  lookup: (name) => lookup(name, { all: true }),
  readHosts: () => readFile('/etc/hosts', 'utf8').catch(() => ''),
};

/** Whether hosts(5) gives the name a loopback address. */
const isListedAsLoopback = (hosts: string, name: string): boolean =>
  hosts.split('\n').some((line) => {
    const [address = '', ...names] = line.replace(/#.*/, '').trim().toLowerCase().split(/\s+/);
    return /^(127\.|::1$)/.test(address) && names.includes(name);
  });

/**
 * Resolves a name that a user has chosen. Whoever controls its DNS must not lead the caller to this node itself or to
 * a provider's metadata, so only `localhost` and root's entries in /etc/hosts may. Connect to the returned addresses.
 */
export async function resolveOutside(name: string, resolver = SYSTEM): Promise<LookupAddress[]> {
  const found = await resolver.lookup(name);
  const local = found.find(({ address }) => isNodeLocalAddress(address));
  const lowerCase = name.toLowerCase();
  if (local === undefined || lowerCase === 'localhost' || isListedAsLoopback(await resolver.readHosts(), lowerCase))
    return found;
  const message = `${name} points to ${local.address}, which leads to this node itself; an admin can enter that address instead`;
  throw Object.assign(new Error(message), { code: 'ENOTFOUND' });
}
