import type { ReportingNode } from '../node-reports/reports.js';
import { AVAILABILITY_STATES, type ClientAvailabilityView, SPARE_STATES } from './availability.dto.js';

export type Working = Pick<ClientAvailabilityView, 'state' | 'reason'>;
export type Spare = Pick<ClientAvailabilityView, 'spare' | 'spareReason'>;
export type WithAvailability<T> = T & { readonly availability: ClientAvailabilityView };

export const WORKING: Working = { state: 'working', reason: '' };
export const SPARE_READY: Spare = { spare: 'ready', spareReason: '' };
export const EXTERNAL_SPARE: Spare = { spare: 'unknown', spareReason: 'Its server is outside the cluster.' };
export const SINGLE_NODE: Spare = { spare: 'none', spareReason: 'It runs on one node.' };

/** The first start of MariaDB or rspamd can take minutes on a small node. */
const FIRST_START_MS = 5 * 60_000;

export const isNew = ({ createdAt }: { readonly createdAt: Date }, now: Date): boolean =>
  now.getTime() - createdAt.getTime() < FIRST_START_MS;

/** Of equally bad ones, returns the first. */
export const findWorstState = <T extends Pick<Working, 'state'>>(first: T, ...others: readonly T[]): T =>
  others.reduce(
    (worst, one) => (AVAILABILITY_STATES.indexOf(one.state) < AVAILABILITY_STATES.indexOf(worst.state) ? one : worst),
    first,
  );

export function findWorstSpare(...spares: readonly Spare[]): Spare {
  const { spare, spareReason } = spares.reduce(
    (worst, one) => (SPARE_STATES.indexOf(one.spare) < SPARE_STATES.indexOf(worst.spare) ? one : worst),
    SPARE_READY,
  );
  return { spare, spareReason };
}

/** Judges servers that all work at the same time, so that each is a spare for the others. */
export function judgePoolSpare(workingCount: number, allCount: number, noun: string): Spare {
  if (workingCount > 1) return SPARE_READY;
  if (allCount < 2) return { spare: 'none', spareReason: `It has no second ${noun}.` };
  return { spare: 'lost', spareReason: `${workingCount === 0 ? 'None' : 'Only one'} of its ${noun}s is in service.` };
}

/** Whether a writer role has left its first holder. The epoch does not show that, because it starts at any number. */
export function hasMoved(nodes: readonly ReportingNode[], roleId: string): boolean {
  return nodes.some(({ id, report }) => {
    const role = report?.writerRoles?.find((one) => one.id === roleId);
    return role?.switches.some(
      ({ epoch, fromMachineId }) => fromMachineId !== null || epoch < role.epoch || role.holderId !== id,
    );
  });
}

/**
 * Whether clients wait for a standby to take a writer role that no node is known to serve. A silent holder that still
 * answers heartbeats may have lost only its connection to the manager.
 */
export function isFailingOver(nodes: readonly ReportingNode[], roleId: string): boolean {
  return nodes.some(({ report }) => {
    const role = report?.writerRoles?.find(({ id }) => id === roleId);
    if (role?.trouble !== null || role.state === 'active') return false;
    const isSilent = nodes.some((node) => node.id === role.holderId && node.report === null);
    const beats = report?.arbiter?.heartbeats ?? [];
    return !isSilent || !beats.some(({ machineId, isHeard }) => machineId === role.holderId && isHeard);
  });
}
