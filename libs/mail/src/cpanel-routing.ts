import { DnsFault, isInZone, RoutingRecords } from '#libs/dns';

const ALIASES_MAX = 8;
const EXCHANGERS_MAX = 20;
/** For all zone files of one import, because the agent does nothing else while it reads them. */
const CHARACTERS_MAX = 500_000;
/** cPanel gives these names its server's address, which they keep when the pages move elsewhere. */
const SERVER_PREFIXES = ['', 'webmail.', 'cpanel.'];
/** The settings "Remote Mail Exchanger" and "Backup Mail Exchanger" of a domain's email routing. */
const REMOTE_ROUTING = /^MXCHECK-([^=\n]+)=(?:remote|secondary)\r?$/gm;

/**
 * Finds out from a cPanel backup whether the former server received a domain's mail. If the cluster accepted the mail of
 * another provider's domain, messages from the cluster's own customers would never reach that provider.
 */
export class CpanelRouting {
  private readonly zones = new Map<string, RoutingRecords>();
  private readonly remoteDomains: ReadonlySet<string>;
  private charactersLeft = CHARACTERS_MAX;

  constructor(
    private readonly texts: ReadonlyMap<string, string>,
    private readonly ownDomains: readonly string[],
  ) {
    const settings = [...texts].flatMap(([path, text]) => (path.startsWith('cp/') ? text : [])).join('\n');
    this.remoteDomains = new Set([...settings.matchAll(REMOTE_ROUTING)].map(([, domain = '']) => domain));
  }

  /** Returns a note that says why the cluster must not accept the domain's mail, or null if it should. */
  findObjection(domain: string): string | null {
    const start = `The cluster does not accept mail for ${domain}, because`;
    if (this.remoteDomains.has(domain)) return `${start} its email routing in cPanel names another server.`;
    try {
      const exchanger = this.findForeignExchanger(domain);
      if (exchanger === null) return null;
      return exchanger === '' ? `${start} its MX says that it accepts no mail.` : `${start} its MX is ${exchanger}.`;
    } catch (error) {
      if (!(error instanceof DnsFault)) throw error;
      return `${start} its MX is unknown. To receive it here, update the mail domain with --accept-mail. Cause: ${error.message}.`;
    }
  }

  /** Only the preferred exchangers count. cPanel's own MX names the domain itself, and so does a missing one. */
  private findForeignExchanger(domain: string): string | null {
    const found = this.findZone(domain);
    if (found === null) throw new DnsFault('the backup has no zone file for it');
    const { zone, records } = found;
    const exchangers = records.list(domain, 'MX').map((value) => value.split(' '));
    if (exchangers.length === 0 && zone !== domain && !hasHost(records, domain))
      throw new DnsFault(`the zone file of ${zone} has no records for it`);
    const best = Math.min(...exchangers.map(([preference]) => Number(preference)));
    const preferred = exchangers.filter(([preference]) => Number(preference) === best).map(([, host = '']) => host);
    if (preferred.length > EXCHANGERS_MAX)
      throw new DnsFault(`it has more than ${EXCHANGERS_MAX} preferred MX records`);
    for (const exchanger of exchangers.length === 0 ? [domain] : preferred) {
      const host = this.followAliases(exchanger);
      if (!this.isOwn(host)) return host;
      this.assertIsFormerServer(host);
    }
    return null;
  }

  private followAliases(name: string): string {
    let host = name;
    for (let count = 0; count <= ALIASES_MAX; count += 1) {
      const [target] = this.isOwn(host) ? (this.findZone(host)?.records.list(host, 'CNAME') ?? []) : [];
      if (target === undefined) return host;
      host = target;
    }
    throw new DnsFault(`the CNAME records of ${name} form a loop`);
  }

  /**
   * A name below the site's domains can also be a server in the customer's office. Without an address of its own, it can
   * be delegated, match a wildcard, or have lost its final dot.
   */
  private assertIsFormerServer(host: string): void {
    if (this.ownDomains.includes(host)) return;
    const found = this.findZone(host);
    if (found === null) throw new DnsFault(`the backup has no zone file for ${host}`);
    const { zone, records } = found;
    const addresses = listAddresses(records, host);
    if (addresses.length === 0) throw new DnsFault(`${host} has no address record`);
    const known = new Set(SERVER_PREFIXES.flatMap((prefix) => listAddresses(records, prefix + zone)));
    if (!addresses.some((address) => known.has(address)))
      throw new DnsFault(`${host} has another address than the former server`);
  }

  private isOwn(name: string): boolean {
    return this.ownDomains.some((own) => isInZone(name, own));
  }

  /** cPanel keeps the records of a subdomain in the zone above it. */
  private findZone(name: string): { readonly zone: string; readonly records: RoutingRecords } | null {
    const labels = name.split('.');
    for (const index of labels.keys()) {
      const zone = labels.slice(index).join('.');
      const text = this.texts.get(`dnszones/${zone}.db`);
      if (text === undefined) continue;
      const records = this.zones.get(zone) ?? this.readZone(zone, text);
      return { zone, records };
    }
    return null;
  }

  private readZone(zone: string, text: string): RoutingRecords {
    if (text.length > this.charactersLeft) throw new DnsFault('the zone files are too large');
    this.charactersLeft -= text.length;
    const records = new RoutingRecords(text, zone);
    this.zones.set(zone, records);
    return records;
  }
}

const hasHost = (records: RoutingRecords, name: string): boolean =>
  listAddresses(records, name).length + records.list(name, 'CNAME').length > 0;

const listAddresses = (records: RoutingRecords, name: string): string[] => [
  ...records.list(name, 'A'),
  ...records.list(name, 'AAAA'),
];
