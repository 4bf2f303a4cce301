import type { DnsRecord } from '#libs/dns';
import { familyOf, isPrivateAddress } from '#libs/domain';
import { when } from './planned-step.js';

/** The addresses as DNS has them, which behind NAT are not those of the servers. */
export interface PublishedMove {
  readonly from: readonly string[];
  readonly to: readonly string[];
}

export interface MovingNames extends PublishedMove {
  readonly names: readonly string[];
}

export interface DnsFacts {
  /** The zones that the cluster serves, with the records that their owners have added. */
  readonly zones: readonly { readonly domain: string; readonly records: readonly DnsRecord[] }[];
  /** `zoneNames` are the zones that derive the records of the site. */
  readonly sites: readonly (MovingNames & { readonly zoneNames: readonly string[] })[];
  readonly nameServers: MovingNames | null;
  readonly mail: MovingNames | null;
  /** The domains of the panel and of the SMS gateways, whose records are never derived. */
  readonly services: readonly MovingNames[];
}

const RECORD_TYPES = [
  ['ipv4', 'A'],
  ['ipv6', 'AAAA'],
] as const;

function describeChange({ names, from, to }: MovingNames, place = 'DNS'): string[] {
  const changes = RECORD_TYPES.flatMap(([family, type]) => {
    const [old = '', next = ''] = [from, to].map((addresses) =>
      addresses.filter((one) => familyOf(one) === family).join(' and '),
    );
    if (old === next) return [];
    if (old === '') return `add ${type} ${next}`;
    return next === '' ? `delete ${type} ${old}` : `change ${type} from ${old} to ${next}`;
  });
  return when(names.length > 0 && changes.length > 0, `${place} for ${names.join(', ')}: ${changes.join(', and ')}.`);
}

const describeOutside = (moving: MovingNames, zoneNames: readonly string[]): string[] =>
  describeChange({
    ...moving,
    names: moving.names.filter((name) => !zoneNames.some((zone) => name === zone || name.endsWith(`.${zone}`))),
  });

/** Finds the records with an old address that the owners of zones have written themselves. */
function describeOwnRecords({ zones, sites, mail }: DnsFacts): string[] {
  const old = new Set([...sites, ...(mail === null ? [] : [mail])].flatMap(({ from }) => from));
  const namesOldAddress = ({ value }: DnsRecord): boolean =>
    value.split(/[\s"/]+/).some((word) => old.has(word.replace(/^\+?ip[46]:/, '')));
  return zones.flatMap(({ domain, records }) =>
    records
      .filter(namesOldAddress)
      .map(
        ({ name, type, value }) =>
          `The zone ${domain} has a record of its own with the old address. Change it: ${name} ${type} ${value}`,
      ),
  );
}

/** Lists the DNS records that the admin must change, because they lead to an address that cannot fail over. */
export function listDnsNotes(facts: DnsFacts): string[] {
  const { sites, nameServers, mail, services } = facts;
  const zoneNames = facts.zones.map(({ domain }) => domain);
  const ofMail = mail && [
    `Before mail moves, set the reverse DNS entry (PTR) of ${mail.to.join()} to ${mail.names.join()}, and add ip4:${mail.to.join()} to each SPF record that has ip4:${mail.from.join()}. MX records stay as they are.`,
    ...describeOutside(mail, zoneNames),
  ];
  const ofNameServers = nameServers && [
    ...describeOutside(nameServers, zoneNames),
    ...describeChange(nameServers, 'Glue at the registrar, and primary address on secondaries,'),
  ];
  return [
    ...when(
      sites.length > 0 || mail !== null || nameServers !== null,
      'The old address keeps serving, but cannot fail over. Zones that are delegated to the cluster follow automatically. Change other records when the run has ended.',
    ),
    ...sites.flatMap((site) => describeOutside(site, site.zoneNames)),
    ...services.flatMap((service) => describeChange(service)),
    ...(ofMail ?? []),
    ...(ofNameServers ?? []),
    ...describeOwnRecords(facts),
  ];
}

/** Keeps the zones from replacing a public address with one that the Internet cannot reach. */
export function findNatObstacles({ sites, nameServers, mail }: DnsFacts): string[] {
  const listHidden = (move: PublishedMove | null): string[] =>
    move === null || move.from.some(isPrivateAddress) ? [] : move.to.filter(isPrivateAddress);
  const lead = (address: string): string =>
    `DNS would get the private address ${address} in place of a public one. Behind NAT, first run`;
  return [
    ...[...new Set([...sites, nameServers].flatMap(listHidden))].map(
      (address) => `${lead(address)} "directorate addresses add ${address} --public-address ADDRESS".`,
    ),
    ...listHidden(mail).map(
      (address) =>
        `${lead(address)} "directorate mail services update NAME --address ${address} --public-address ADDRESS".`,
    ),
  ];
}
