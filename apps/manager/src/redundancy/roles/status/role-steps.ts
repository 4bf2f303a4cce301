import { isDeepStrictEqual } from 'node:util';
import type { WriterRole, WriterRolesSection } from '#libs/contracts';
import type { PlannedStep } from '../../../fleet/machine-documents/section-steps.js';

const step = (command: string, reason: string): PlannedStep => ({ command, reason });

/** Lists a node's steps for changes to writer roles. */
export function roleSteps(
  before: WriterRolesSection | undefined,
  after: WriterRolesSection | undefined,
): PlannedStep[] {
  const known = new Map(before?.roles.map((role) => [role.id, role]));
  const { roles = [], disabledUntil = null } = after ?? {};
  const gone = [...known.values()].filter(({ id }) => !roles.some((role) => role.id === id));
  const arming =
    disabledUntil === null
      ? step('resume taking over roles', 'failover is enabled')
      : step(`do not take over roles until ${disabledUntil}`, 'failover is disabled');
  return [
    ...(after === undefined || disabledUntil === (before?.disabledUntil ?? null) ? [] : [arming]),
    ...roles.flatMap((role) => changeSteps(known.get(role.id), role)),
    ...gone.map(({ name }) => step(`remove the role ${name}`, 'this node is no longer involved in it')),
  ];
}

function changeSteps(was: WriterRole | undefined, is: WriterRole): PlannedStep[] {
  const { name, candidates, lock, handover, leaseSeconds, staysWith } = is;
  if (was === undefined) {
    return [step(`add the role ${name}`, `one of ${candidates.map((one) => one.name).join(', ')} holds it`)];
  }
  const nameOf = (id: string): string => candidates.find(({ machineId }) => machineId === id)?.name ?? id;
  const steps: PlannedStep[] = [];
  if (!isDeepStrictEqual({ ...was, lock, handover, leaseSeconds, staysWith }, { ...is, staysWith })) {
    steps.push(step(`change the role ${name}`, 'its settings have changed'));
  }
  if (was.staysWith?.roleId !== staysWith?.roleId) {
    steps.push(
      staysWith === undefined
        ? step(`untie ${name}`, 'it no longer follows another role')
        : step(`tie ${name} to ${staysWith.name}`, 'it moves to the holder of that role'),
    );
  }
  if (was.leaseSeconds !== leaseSeconds) {
    steps.push(step(`set the lease of ${name} to ${leaseSeconds} s`, 'the outage tolerance has changed'));
  }
  if (!isDeepStrictEqual(was.lock, lock)) {
    steps.push(
      lock === null
        ? step(`unlock ${name}`, 'every candidate may hold it again')
        : step(`lock ${name} to ${nameOf(lock.machineId)}`, `no other node may hold it until ${lock.until}`),
    );
  }
  if (handover !== null && !isDeepStrictEqual(was.handover, handover)) {
    steps.push(step(`hand ${name} over to ${nameOf(handover.toMachineId)}`, 'a handover was requested'));
  }
  return steps;
}
