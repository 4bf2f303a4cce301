import { type NetworkChange, type NetworkSettings, networkSettings } from '#libs/contracts';
import { canonicalAddress, familyOf, hostPrefixLength, reservedPlaceOf, unusableBecause } from '#libs/domain';
import { DomainError } from '#libs/errors';
import { findLink, hasAddress, type Layout, type LayoutAddress } from './layout.js';
import { deviceAfter, targetLayout } from './target-layout.js';

type Bond = NetworkSettings['bonds'][number];

export const NO_NETWORK_SETTINGS: NetworkSettings = { bonds: [], addresses: [], removedAddresses: [] };

function refuse(message: string): never {
  throw new DomainError('conflict', message);
}

function assertNothingOnTop({ links }: Layout, device: string): void {
  const upper = links.find(({ parent }) => parent === device)?.name ?? findLink({ links }, device)?.master ?? null;
  if (upper !== null) refuse(`${device} is used by the interface ${upper}. Remove that first.`);
}

function assertBondFits({ name, members }: Bond, { bonds }: NetworkSettings, observed: Layout): void {
  const present = bonds.find((bond) => bond.name === name);
  if (present === undefined && (name === 'lo' || findLink(observed, name) !== undefined))
    refuse(`There is already an interface ${name}. Choose another name.`);
  if (present !== undefined && present.members[0] !== members[0])
    refuse(`${present.members[0]} must stay the first member, because ${name} has its MAC and addresses.`);
  if (new Set(members).size < members.length) refuse('A bond needs different ports as its members.');
  for (const member of members.filter((one) => present?.members.includes(one) !== true)) {
    if (findLink(observed, member)?.isBond !== false) refuse(`There is no port ${member}.`);
    assertNothingOnTop(observed, member);
    if (observed.leasedDevices.includes(member)) refuse(`${member} uses DHCP. Give it a static address first.`);
    if (member !== members[0] && observed.addresses.some(({ device }) => device === member))
      refuse(`${member} has addresses. Only the first member of a bond may have any.`);
  }
}

function changeBonds(settings: NetworkSettings, { setBond, removeBond }: NetworkChange, observed: Layout): Bond[] {
  if (removeBond !== undefined) {
    if (!settings.bonds.some(({ name }) => name === removeBond))
      refuse(`Directorate has not created a bond ${removeBond}.`);
    assertNothingOnTop(observed, removeBond);
  }
  if (setBond !== undefined) assertBondFits(setBond, settings, observed);
  const kept = settings.bonds.filter(({ name }) => name !== removeBond && name !== setBond?.name);
  return setBond === undefined ? kept : [...kept, setBond];
}

function assertAddressFits({ device, address, prefixLength }: LayoutAddress, layout: Layout): void {
  const master = (findLink(layout, device) ?? refuse(`There is no interface ${device}.`)).master;
  if (master !== null) refuse(`${device} is a member of ${master}. Add the address there.`);
  const isUsable =
    prefixLength <= hostPrefixLength(familyOf(address)) &&
    unusableBecause(address) === null &&
    reservedPlaceOf(address, prefixLength) === null;
  if (!isUsable) refuse(`${address}/${prefixLength} is not an address that a host can use.`);
  if (hasAddress(layout.addresses, address)) refuse(`The node already has ${address}.`);
}

/** Returns a node's settings after a change. Throws a DomainError if the change does not fit the node. */
export function changeSettings(former: NetworkSettings, change: NetworkChange, observed: Layout): NetworkSettings {
  const bonds = changeBonds(former, change, observed);
  const removed = new Set(change.removeAddresses?.map(canonicalAddress));
  const next = {
    bonds,
    addresses: former.addresses
      .filter(({ address }) => !removed.has(address))
      .map((one) => ({ ...one, device: deviceAfter(one.device, former.bonds, bonds) })),
    removedAddresses: [...former.removedAddresses],
  };
  for (const address of removed) {
    if (hasAddress(former.addresses, address)) continue;
    next.removedAddresses.push(
      observed.addresses.find((one) => one.address === address) ??
        refuse(`${address} is not one of the node's own static addresses.`),
    );
  }
  // An address that is added again also stays in `removedAddresses`, so that a second removal outlasts a reboot too.
  for (const wanted of change.addAddresses ?? []) {
    const added = { ...wanted, address: canonicalAddress(wanted.address) };
    assertAddressFits(added, targetLayout(observed, former, next));
    next.addresses.push(added);
  }
  return (
    networkSettings.safeParse(next).data ??
    refuse('A node can have at most 8 bonds, 64 added and 64 removed addresses.')
  );
}
