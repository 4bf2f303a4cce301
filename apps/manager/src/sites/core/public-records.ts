import dns from 'node:dns';
import { canonicalAddress } from '#libs/domain';

/** A user's request waits for the answers. */
const DNS = { timeout: 2000, tries: 2 };
const NO_RECORD: readonly unknown[] = [dns.NODATA, dns.NOTFOUND];

/** Who would have a domain. A site without an account stands for itself. */
export interface Holder {
  readonly accountId: string | null;
  readonly siteId: string | null;
}

/** The value of the TXT record with which the owner of a domain gives it to a holder. */
export const proofOf = ({ accountId, siteId }: Holder): string =>
  accountId === null ? `site=${siteId}` : `account=${accountId}`;

export const describeProof = (holder: Holder, domain: string): string =>
  `add the TXT record "${proofOf(holder)}" at _directorate.${domain}`;

/** Asks the resolvers of the manager's host. A lookup that fails returns nothing, and sets `failure`. */
export class PublicRecords {
  /** The error code of the first lookup that got no answer. */
  failure: string | null = null;
  private readonly resolver = new dns.promises.Resolver(DNS);

  constructor() {
    this.resolver.setServers(dns.getServers());
  }

  async listAddresses(name: string): Promise<string[]> {
    const answers = [this.resolver.resolve4(name), this.resolver.resolve6(name)].map((one) => this.orNone(one));
    return (await Promise.all(answers)).flat().map((address) => canonicalAddress(address));
  }

  async listExchanges(name: string): Promise<string[]> {
    return (await this.orNone(this.resolver.resolveMx(name))).map(({ exchange }) => exchange.toLowerCase());
  }

  async listNameServers(name: string): Promise<string[]> {
    return (await this.orNone(this.resolver.resolveNs(name))).map((server) => server.toLowerCase());
  }

  async listProofs(name: string): Promise<string[]> {
    return (await this.orNone(this.resolver.resolveTxt(`_directorate.${name}`))).map((parts) => parts.join(''));
  }

  private orNone<Found>(answer: Promise<Found[]>): Promise<Found[]> {
    return answer.catch((error: unknown) => {
      const { code = 'unknown' } = error as NodeJS.ErrnoException;
      if (!NO_RECORD.includes(code)) this.failure ??= code;
      return [];
    });
  }
}
