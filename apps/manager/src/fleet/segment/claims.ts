import { canonicalAddress } from '#libs/domain';
import type { MachineState } from '#libs/contracts';
import type { ChangedDocument, MachinePreview } from '../machine-documents/machine-state-publisher.js';

/** A machine that shall carry an address which nobody in the cluster carried before. */
export interface Claim {
  readonly address: string;
  readonly machineId: string;
  readonly machineName: string;
}

/** Whether the segment was asked for a new address; a stranger that has it is a refusal instead. */
export type Heard = { readonly isAsked: true } | { readonly isAsked: false; readonly reason: string };

interface Carried {
  readonly address: string;
  readonly isClaimed: boolean;
}

/** All that a machine carries, alone or in turns with others. */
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
];

/** What a change of documents newly claims: a virtual IP that moves between directors, or is adopted where it is, is no claim. */
export function claimsIn(documents: readonly ChangedDocument[]): Claim[] {
  const known = new Set(
    documents.flatMap(({ before }) => (before === null ? [] : carriedBy(before).map(({ address }) => address))),
  );
  return documents.flatMap(({ after }) =>
    carriedBy(after)
      // Of directors that share it one is asked.
      .filter(({ address, isClaimed }) => isClaimed && !known.has(address) && known.add(address))
      .map(({ address }) => ({
        address: canonicalAddress(address),
        machineId: after.machineId,
        machineName: after.name,
      })),
  );
}

/** The plan of a dry run with what the segment said about each new address. */
export function withHeard(plan: readonly MachinePreview[], heard: ReadonlyMap<string, Heard>): MachinePreview[] {
  const told = ({ command, reason }: MachinePreview['steps'][number]): string => {
    const address = /^(?:carry|share) ([^/ ]+)[/ ]/.exec(command)?.[1];
    const said = address === undefined ? undefined : heard.get(address);
    if (said === undefined) return reason;
    return said.isAsked
      ? `${reason}; no other machine of its segment has it`
      : `${reason}; whether another machine has it could not be asked: ${said.reason}`;
  };
  return plan.map((machine) => ({
    ...machine,
    steps: machine.steps.map((step) => ({ ...step, reason: told(step) })),
  }));
}
