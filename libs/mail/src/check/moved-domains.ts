import { LookupFailure, Lookups, type MailResolver } from './lookups.js';

const PARALLEL_LOOKUPS = 8;

export interface MoveQuestion {
  readonly domains: readonly string[];
  /** The result of the last search. A domain whose lookup fails stays as it was. */
  readonly formerlyMoved: ReadonlySet<string>;
  readonly hostName: string;
  /** The addresses at which the mail service is reached, besides those of its host name. */
  readonly addresses: readonly string[];
  readonly signal: AbortSignal;
}

/** Finds the domains whose preferred MX records all name another server. Throws if the resolver does not answer. */
export async function findMovedDomains(resolver: MailResolver, question: MoveQuestion): Promise<Set<string>> {
  const { domains, formerlyMoved, hostName, signal } = question;
  const lookups = new Lookups(resolver);
  const ownAddresses = new Set([...question.addresses, ...(await lookups.listAddresses(hostName))]);
  const hasMoved = async (domain: string): Promise<boolean> => {
    const exchangers = await lookups.listExchangers(domain);
    const preferred = exchangers.filter(({ priority }) => priority === exchangers[0]?.priority).map(({ name }) => name);
    if (preferred.length === 0 || preferred.includes(hostName)) return false;
    for (const name of preferred.filter((one) => one !== ''))
      if ((await lookups.listAddresses(name)).some((address) => ownAddresses.has(address))) return false;
    return true;
  };
  const [moved, waiting] = [new Set<string>(), domains.values()];
  const work = async (): Promise<void> => {
    for (const domain of waiting) {
      signal.throwIfAborted();
      const isMoved = await hasMoved(domain).catch((error: unknown) => {
        if (error instanceof LookupFailure) return formerlyMoved.has(domain);
        throw error;
      });
      if (isMoved) moved.add(domain);
    }
  };
  await Promise.all(Array.from({ length: PARALLEL_LOOKUPS }, work));
  return moved;
}
