import type { AlarmWays } from '#libs/contracts';
import type { MachineRole } from '#libs/domain';
import type { ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';

type Candidate = Pick<ViewedMachine, 'id' | 'roles' | 'sections'>;

/** Machines with these roles are given secrets of the cluster anyway. */
const TRUSTED: ReadonlySet<MachineRole> = new Set(['manager', 'director', 'witness', 'sms']);
/** One more than there are managers. */
const MOST = 3;

/** The lookouts in their order, each with the ways that it may know. Other machines only fill up, and get no secret. */
export function chooseLookouts<T extends Candidate>(
  machines: readonly T[],
  managerIds: readonly string[],
  ways: AlarmWays,
): { machine: T; ways: AlarmWays }[] {
  const able = machines.filter(({ sections }) => sections?.includes('lookout') === true);
  const trusted = able.filter(({ id, roles }) => managerIds.includes(id) || roles.some((role) => TRUSTED.has(role)));
  const others = ways.mail === null ? [] : able.filter((one) => !trusted.includes(one));
  return [
    ...trusted.map((machine) => ({ machine, ways })),
    ...others.map((machine) => ({ machine, ways: { mail: ways.mail, provider: null, snmp: null } })),
  ].slice(0, MOST);
}
