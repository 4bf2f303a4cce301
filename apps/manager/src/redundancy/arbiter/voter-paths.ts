import { canonicalAddress } from '#libs/domain';
import type { SectionContext, ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';
import { listMovingAddresses } from '../../sites/documents/moving-addresses.js';
import type { RoleDefinition } from '../sources/role-sources.js';

/** The maximum number of addresses per voter that a node's configuration document may contain. */
const MAX_PATHS = 16;

/**
 * Returns the addresses at which other nodes can reach this node. Addresses that move between nodes are left out, and
 * so are addresses that other nodes also have, such as that of a container bridge.
 */
export function listVoterPaths(
  machine: ViewedMachine,
  roles: readonly Pick<RoleDefinition, 'addresses'>[],
  context: SectionContext,
): string[] {
  const elsewhere = [...roles, ...context.machines.filter((other) => other !== machine)].flatMap(
    ({ addresses }) => addresses,
  );
  const shared = new Set(
    [...elsewhere.map(({ address }) => address), ...listMovingAddresses(context)].map(canonicalAddress),
  );
  const all = [...new Set(machine.addresses.map(({ address }) => canonicalAddress(address)))];
  const own = all.filter((address) => !shared.has(address) && !address.startsWith('fe80:'));
  return (own.length === 0 ? all : own).slice(0, MAX_PATHS);
}
