import { formatSize, isPrivateAddress, joinNames } from '#libs/domain';
import { counted } from '#libs/pool';
import type { LostCluster } from './lost-cluster.js';
import type { AddressMoves } from './new-addresses.js';
import type { OwnAddressPlan } from './own-addresses.js';
import { listZoneAddresses } from './zone-addresses.js';

export interface RecoveryPlan {
  readonly cluster: LostCluster;
  readonly moves: AddressMoves;
  readonly atOwnAddresses: OwnAddressPlan;
  readonly quorumIp: string;
  readonly isRehearsal: boolean;
}

const NAMES_SHOWN = 10;

export function describePlan({ cluster, moves, quorumIp, isRehearsal }: RecoveryPlan): string[] {
  const { counts, zones, nodes, roles } = cluster;
  const nodeNames = nodes.map(({ name }) => name);
  const contents = [
    `${counted(counts.sites, 'site')} (${formatSize(cluster.fileBytes)})`,
    counted(counts.databases, 'database'),
    `${counts.mailboxes} ${counts.mailboxes === 1 ? 'mailbox' : 'mailboxes'}`,
    counted(zones.length, 'DNS zone'),
    counted(counts.smsAccounts, 'SMS account'),
    counted(counts.users, 'user'),
  ];
  const uses = new Map(cluster.addresses.map(({ address, use }) => [address, use]));
  const describeAddress = (address: string): string => {
    const unmoved = uses.get(address) === 'node address' ? 'stays only if this host has it' : 'stays';
    const outcome = moves.has(address) ? `becomes ${moves.get(address)}` : unmoved;
    return `Address       ${address} (${uses.get(address) ?? 'in DNS records'}) ${outcome}`;
  };
  return [
    `Cluster       ${cluster.name}: ${contents.join(', ')}`,
    `This host     ${quorumIp} becomes the manager and the only node: ${roles.join(', ')}`,
    ...(isRehearsal
      ? ['Rehearsal     this copy sends no mail or SMS, runs no cron job, takes no address and writes no backup']
      : [
          `Lost nodes    ${joinNames(nodeNames, NAMES_SHOWN) || 'none'}`,
          ...[...new Set([...uses.keys(), ...moves.keys()])].map(describeAddress),
        ]),
  ];
}

/** Lists what the recovery leaves to the admin. */
export function listNotes({ cluster, moves, atOwnAddresses, quorumIp, isRehearsal }: RecoveryPlan): string[] {
  const ifAny = (names: readonly string[], text: string): string[] =>
    names.length === 0 ? [] : [`${text}: ${joinNames(names, NAMES_SHOWN)}.`];
  const external = [...cluster.externalStores, ...cluster.externalDatabases];
  if (isRehearsal) return ifAny(external, 'The rehearsal leaves out these external NFS and database servers');

  const ofNodes = cluster.nodes.flatMap(({ addresses }) => addresses.map(({ address }) => address));
  const lost = new Set([cluster.quorumIp, ...ofNodes]);
  const outdated = cluster.zones.flatMap((zone) =>
    [...new Set(listZoneAddresses(zone))]
      .filter((address) => lost.has(address) && address !== quorumIp && !moves.has(address))
      .map((address) => `${address} in ${zone.name}`),
  );
  const hidden = cluster.addresses
    .filter(({ address }) => !isPrivateAddress(address) || cluster.addressesBehindNat.includes(address))
    .map(({ address }) => moves.get(address) ?? address)
    .filter(isPrivateAddress);
  const changes = [...moves].map(([from, to]) => `${from} to ${to}`);
  return [
    ...atOwnAddresses.notes,
    ...ifAny(changes, 'Change these addresses at registrars, at other DNS providers and in reverse DNS'),
    ...ifAny(
      [...new Set(hidden)],
      'Behind NAT, set the --public-address of these private addresses, and use that in DNS',
    ),
    ...ifAny(outdated, 'These DNS records point to a lost server'),
    ...ifAny(external, 'These external NFS and database servers keep their data, and must let this host in'),
    ...ifAny(
      cluster.smsPairs,
      'These SMS pairs are removed with their addresses, so clients must connect to this host',
    ),
    ...ifAny(cluster.redundancyGroups, 'These redundancy groups stay down until you give them new nodes'),
    'Software and settings that you added to the old servers by hand are not in the backups.',
    'Erase the old servers before you connect them again.',
  ];
}
