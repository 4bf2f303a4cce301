import type { Resolver } from 'node:dns/promises';
import type { NameCheck } from '#libs/acme';

/**
 * The web servers answer the CA's challenge for `mail.DOMAIN` at every address, but mail clients can use the name only if
 * it leads to the mail service. Returns null unless it is known to lead elsewhere. The first address is the one to publish.
 */
export async function findMisdirection(
  name: string,
  resolver: Pick<Resolver, 'resolve4'>,
  mailAddresses: readonly string[],
): Promise<NameCheck | null> {
  const [other] = (await resolver.resolve4(name).catch(() => [])).filter((address) => !mailAddresses.includes(address));
  if (other === undefined) return null;
  const reason = `It points to ${other}. For mail clients to use it, let it point to ${mailAddresses[0] ?? 'the mail service'}.`;
  return { isReady: false, reason, isTransient: false, isElsewhere: true };
}
