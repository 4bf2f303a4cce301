import { canonicalAddress } from '#libs/domain';
import type { MachineState } from '#libs/contracts';
import type { ChangedDocument, MachinePreview } from '../machine-documents/machine-state-publisher.js';
import { findProvider } from '../machine-documents/routed-addresses.js';

/** A node that is to hold an IP address that no node of the cluster had before. */
export interface Claim {
  readonly address: string;
  readonly machineId: string;
  readonly machineName: string;
}

/** Whether a new address could be checked for conflicts. An actual conflict is thrown as an error instead. */
export type Heard = { readonly isAsked: true } | { readonly isAsked: false; readonly reason: string };

interface Carried {
  readonly address: string;
  readonly isClaimed: boolean;
}

/** Lists all addresses that a node holds, alone or shared with other nodes. */
const carriedBy = ({ addresses, sections }: MachineState): Carried[] => [
  ...addresses.map(({ address, purpose, adopted }) => ({
    address,
    isClaimed: purpose === 'virtual-ip' && adopted !== true,
  })),
  ...(sections?.failover?.groups ?? []).flatMap((group) =>
    group.addresses.map(({ address, adopted }) => ({ address, isClaimed: adopted !== true })),
  ),
  ...(sections?.writerRoles?.roles ?? []).flatMap((role) =>
    role.addresses.map(({ address }) => ({ address, isClaimed: role.kind !== 'manager' })),
  ),
  ...(sections?.mail === undefined || sections.singleMail === undefined
    ? []
    : [{ address: sections.mail.address, isClaimed: sections.singleMail.prefixLength !== null }]),
];

/**
 * Lists the addresses that a change newly claims. Virtual IPs that move between directors or are imported do not count.
 */
export function claimsIn(documents: readonly ChangedDocument[]): Claim[] {
  const known = new Set(
    documents.flatMap(({ before }) => (before === null ? [] : carriedBy(before).map(({ address }) => address))),
  );
  return documents.flatMap(({ after }) =>
    carriedBy(after)
      // A provider's router may answer ARP requests for every address that it routes.
      .filter(({ address }) => findProvider(address, after.sections ?? {}) === undefined)
      // If several directors share an address, only the first one checks it.
      .filter(({ address, isClaimed }) => isClaimed && !known.has(address) && known.add(address))
      .map(({ address }) => ({
        address: canonicalAddress(address),
        machineId: after.machineId,
        machineName: after.name,
      })),
  );
}

/** Adds the result of each address conflict check to the plan of a dry run. */
export function withHeard(plan: readonly MachinePreview[], heard: ReadonlyMap<string, Heard>): MachinePreview[] {
  const extendReason = ({ command, reason }: MachinePreview['steps'][number]): string => {
    const address = /^(?:carry|share) ([^/ ]+)[/ ]/.exec(command)?.[1];
    const said = address === undefined ? undefined : heard.get(address);
    if (said === undefined) return reason;
    return said.isAsked
      ? `${reason}; no other host on its network segment uses it`
      : `${reason}; it could not be checked for conflicts: ${said.reason}`;
  };
  return plan.map((machine) => ({
    ...machine,
    steps: machine.steps.map((step) => ({ ...step, reason: extendReason(step) })),
  }));
}
