import { isIP } from 'node:net';
import { canonicalAddress, isPrivateAddress, reservedPlaceOf, unusableBecause } from '#libs/domain';
import { DomainError } from '#libs/errors';
import type { MachineAddress } from '../../fleet/machines/machine.js';
import { networkOf } from '../../redundancy/groups/networks.js';
import type { Terminal } from '../../setup/questions.js';
import type { LostCluster, ServiceAddress } from './lost-cluster.js';
import { listZoneAddresses } from './zone-addresses.js';

/** The new address for each old one. */
export type AddressMoves = ReadonlyMap<string, string>;

/**
 * Decides on the address of each service. An address stays if it is in a network of this host. Any other one needs a
 * decision of the admin, who may also keep a virtual IP because the provider routes it to this host, or use this host's
 * own address. A node address becomes the first one in `own` of its IP version, and a public one if there is any.
 */
export async function decideAddresses(
  cluster: Pick<LostCluster, 'addresses' | 'zones'>,
  given: AddressMoves,
  own: readonly MachineAddress[],
  terminal: Terminal | null,
): Promise<AddressMoves> {
  assertKnown(cluster, given);
  const moves = new Map(given);
  for (const { address, use } of cluster.addresses) {
    if (use === 'node address' && !moves.has(address)) moves.set(address, chooseSuccessor(address, own));
  }
  const isUsable = (service: ServiceAddress): boolean =>
    networkOf(service.address, own) !== undefined && findFault(service, service.address, own) === null;
  const undecided = cluster.addresses.filter((service) => !moves.has(service.address) && !isUsable(service));
  const networks = own.map(({ address, prefixLength }) => `${address}/${prefixLength}`).join(', ');
  const keeping =
    'To keep a virtual IP that is routed to this host, give its old address again. Services can also share an address of this host, which cannot fail over.';
  if (undecided.length > 0) {
    const names = undecided.map(({ use, address }) => `the ${use} ${address}`).join(', ');
    const message = `This host (${networks}) needs a free address in its network for each of these: ${names}.`;
    const flags = undecided.map(({ address }) => `--address ${address}=NEW`).join(' ');
    if (terminal === null) throw new DomainError('invalid-input', message, { hint: `Add ${flags}. ${keeping}` });
    terminal.print(`\n${message}\n${keeping}`);
    for (const service of undecided) moves.set(service.address, await askForAddress(service, own, terminal));
  }
  const taken = new Set(cluster.addresses.map(({ address }) => address));
  for (const service of cluster.addresses) {
    const address = moves.get(service.address) ?? service.address;
    const isShared = isAmong(own, address) && (moves.get(address) ?? address) === address;
    const isTaken = address !== service.address && taken.has(address) && !isShared;
    const fault = isTaken ? 'belongs to another service' : findFault(service, address, own);
    if (fault !== null)
      throw new DomainError('invalid-input', `${address} cannot be the new ${service.use}, because it ${fault}.`);
    taken.add(address);
  }
  return new Map([...moves].filter(([from, to]) => from !== to));
}

const isAmong = (own: readonly MachineAddress[], address: string): boolean =>
  own.some((one) => one.address === address);

function chooseSuccessor(former: string, own: readonly MachineAddress[]): string {
  if (isAmong(own, former)) return former;
  const ofFamily = own.map(({ address }) => address).filter((address) => isIP(address) === isIP(former));
  // NAT leads to a private address only in IPv4. An AAAA record that nobody reaches would also prevent certificates.
  const fallback = isIP(former) === 4 || isPrivateAddress(former) ? ofFamily[0] : undefined;
  return ofFamily.find((address) => !isPrivateAddress(address)) ?? fallback ?? former;
}

function assertKnown({ addresses, zones }: Pick<LostCluster, 'addresses' | 'zones'>, given: AddressMoves): void {
  const ofServices = addresses.map(({ address }) => address);
  const known = new Set([...ofServices, ...zones.flatMap(listZoneAddresses)]);
  const unknown = [...given.keys()].find((address) => !known.has(address));
  if (unknown === undefined) return;
  throw new DomainError('invalid-input', `No service and no DNS record of the cluster has the address ${unknown}.`, {
    hint: `The addresses of its services are: ${ofServices.join(', ') || 'none'}.`,
  });
}

function findFault(service: ServiceAddress, address: string, own: readonly MachineAddress[]): string | null {
  if (isIP(address) !== isIP(service.address)) return `is not an IPv${isIP(service.address)} address`;
  if (isAmong(own, address)) return null;
  if (service.use === 'node address') return address === service.address ? null : 'is not an address of this host';
  const network = networkOf(address, own);
  const isReserved = network !== undefined && reservedPlaceOf(address, network.prefixLength) !== null;
  if (isReserved || unusableBecause(address) !== null) return 'is a reserved address';
  if (service.isRouted === true && address === service.address) return null;
  return network === undefined && service.use === 'mail address' ? 'is not in a network of this host' : null;
}

async function askForAddress(
  service: ServiceAddress,
  own: readonly MachineAddress[],
  terminal: Terminal,
): Promise<string> {
  for (;;) {
    const answer = (await terminal.prompt(`  New ${service.use} for ${service.address}`, null)).trim();
    const address = isIP(answer) === 0 ? answer : canonicalAddress(answer);
    const fault = findFault(service, address, own);
    if (fault === null) return address;
    terminal.print(`  ${answer || 'The answer'} ${fault}.`);
  }
}
