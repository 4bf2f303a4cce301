import type { WriterRole, WriterRolesSection } from '#libs/contracts';
import { familyOf } from '#libs/domain';
import { isInOverlay, roleMacOf } from '#libs/net';
import type { SectionContext } from '../../../fleet/machine-documents/cluster-view.js';
import { findProvider } from '../../../fleet/machine-documents/routed-addresses.js';
import { describeMoveFault, findDoubts, type MovingAddresses } from '../../../fleet/node-reports/address-mobility.js';
import type { RedundancySpecView } from '../../model/settings.dto.js';
import type { RolesSnapshot } from './roles-snapshot.js';

const movingAddressesOf = ({ addresses, candidates }: WriterRole, { machines }: SectionContext): MovingAddresses => ({
  addresses,
  candidates: machines.filter(({ id }) => candidates.some(({ machineId }) => machineId === id)),
});

function withVirtualMacs(role: WriterRole, context: SectionContext): WriterRole {
  const usesArp = (address: string): boolean =>
    familyOf(address) === 'ipv4' &&
    findProvider(address, context) === undefined &&
    !isInOverlay(address, context.overlay);
  const addresses = role.addresses.map((one) =>
    usesArp(one.address) ? { ...one, virtualMac: roleMacOf(one.address) } : one,
  );
  return { ...role, addresses };
}

/** Adds the virtual MACs, and the addresses that holders check with their router. */
export function withRouterSettings(
  section: WriterRolesSection,
  context: SectionContext,
  { usesVirtualMac, checksRouter, movableAddresses }: RedundancySpecView,
): WriterRolesSection {
  const doubtfulAddresses = section.roles.flatMap((role) => [
    ...findDoubts(movingAddressesOf(role, context), { ...context, movableAddresses }).keys(),
  ]);
  return {
    ...section,
    ...(usesVirtualMac === true && { roles: section.roles.map((role) => withVirtualMacs(role, context)) }),
    ...(checksRouter === true && { checksRouter }),
    ...(doubtfulAddresses.length > 0 && { doubtfulAddresses }),
  };
}

/** Maps the id of each role whose clients would not follow it to another node to the reason. */
export function findAddressFaults(
  { section, settings, observations }: Pick<RolesSnapshot, 'section' | 'settings' | 'observations'>,
  context: SectionContext,
): Map<string, string> {
  const { movableAddresses } = settings.spec;
  const faults = new Map<string, string>();
  for (const role of section.roles.filter(({ candidates }) => candidates.length > 1)) {
    const fault = describeMoveFault(
      movingAddressesOf(role, context),
      { ...context, movableAddresses },
      { reportOf: (id) => observations.get(id)?.report, drill: `directorate redundancy drill ${role.name}` },
    );
    if (fault !== null) faults.set(role.id, fault);
  }
  return faults;
}
