import { Resolver } from 'node:dns/promises';
import { isIPv6 } from 'node:net';

/** A variable of a request whose value is in DNS: the names of an address, or the addresses of a name. */
export interface Lookup {
  readonly kind: 'names' | 'addresses';
  readonly subject: string;
}

interface Entry {
  /** Undefined while requests wait for it. */
  value: string | undefined;
  readonly settled: Promise<string>;
  readonly expiresAtMs: number;
}

const WAIT_MS = 2000;
const KEEP_MS = 60_000;
const MAX_LOOKUPS_PER_REQUEST = 20;
const MAX_ENTRIES = 10_000;
/** Whoever has an address decides how many names it has. */
const MAX_NAMES = 4;

class MissingLookup extends Error {
  constructor(readonly lookup: Lookup) {
    super(`A request needs too many DNS lookups, such as that of ${lookup.subject.slice(0, 100)}`);
  }
}

/** No name in DNS is longer than 255 characters. */
const keyOf = ({ kind, subject }: Lookup): string => `${kind} ${subject.slice(0, 256)}`;

/**
 * Looks up and caches host names for all sites of a store. As in Apache, a lookup that fails has an empty result.
 * `dns.lookup` is not used, because a few slow lookups would take all threads that the checker needs for files.
 */
export class HostLookups {
  private readonly resolver = new Resolver({ timeout: 500, tries: 3 });
  /** The oldest entry is first. */
  private readonly entries = new Map<string, Entry>();

  constructor(nameServers: readonly string[]) {
    this.resolver.setServers(nameServers);
  }

  /**
   * Runs a check whose rules cannot wait. A result that is not cached interrupts the check, which is repeated once the
   * result is known. So a request causes only the lookups of the rules that it reaches.
   */
  async runCheck<Result>(check: (recall: (lookup: Lookup) => string) => Promise<Result>): Promise<Result> {
    const awaited = new Map<string, string>();
    const recall = (lookup: Lookup): string => {
      const value = awaited.get(keyOf(lookup)) ?? this.findEntry(lookup)?.value;
      if (value === undefined) throw new MissingLookup(lookup);
      return value;
    };
    for (;;) {
      try {
        return await check(recall);
      } catch (error) {
        if (!(error instanceof MissingLookup) || awaited.size >= MAX_LOOKUPS_PER_REQUEST) throw error;
        const { lookup } = error;
        awaited.set(keyOf(lookup), await (this.findEntry(lookup) ?? this.start(lookup)).settled);
      }
    }
  }

  private findEntry(lookup: Lookup): Entry | undefined {
    const entry = this.entries.get(keyOf(lookup));
    return entry !== undefined && performance.now() < entry.expiresAtMs ? entry : undefined;
  }

  private start(lookup: Lookup): Entry {
    const { kind, subject } = lookup;
    const found = kind === 'names' ? this.findNames(subject) : this.findAddresses(subject, [4, 6]);
    const settled = new Promise<string>((resolve) => {
      const timer = setTimeout(() => resolve((entry.value = '')), WAIT_MS);
      // An answer that is too late for the waiting requests still applies to the next ones.
      void found.then((words) => {
        clearTimeout(timer);
        resolve((entry.value = words.join(' ')));
      });
    });
    const entry: Entry = { value: undefined, settled, expiresAtMs: performance.now() + KEEP_MS };
    this.entries.delete(keyOf(lookup));
    for (const key of this.entries.keys()) {
      if (this.entries.size < MAX_ENTRIES) break;
      this.entries.delete(key);
    }
    this.entries.set(keyOf(lookup), entry);
    return entry;
  }

  /** Anybody can put any name into the reverse zone of their address, so a name counts only if it leads back to it. */
  private async findNames(address: string): Promise<string[]> {
    const claimed = await ask(() => this.resolver.reverse(address));
    const confirm = async (name: string): Promise<string[]> =>
      (await this.findAddresses(name, [isIPv6(address) ? 6 : 4])).includes(address) ? [name.toLowerCase()] : [];
    const plain = claimed.filter((name) => /^[\w.-]+$/.test(name)).slice(0, MAX_NAMES);
    return (await Promise.all(plain.map(confirm))).flat();
  }

  private async findAddresses(name: string, families: readonly (4 | 6)[]): Promise<string[]> {
    const resolve = (family: 4 | 6): Promise<string[]> =>
      ask(() => (family === 4 ? this.resolver.resolve4(name) : this.resolver.resolve6(name)));
    return (await Promise.all(families.map(resolve))).flat();
  }
}

async function ask(query: () => Promise<string[]>): Promise<string[]> {
  try {
    return await query();
  } catch {
    return [];
  }
}
