import type { Command } from './command.js';
import { findLane, LANE_WIDTHS } from './long-work.js';

export type OpenCommand = Pick<
  Command,
  'id' | 'type' | 'machineId' | 'machineName' | 'operationId' | 'step' | 'isQueued' | 'createdAt'
>;

export interface Turn {
  readonly operationId: string;
  readonly commands: readonly OpenCommand[];
  /** The nodes that have no room for the operation. Empty if it may begin. */
  readonly busyNodes: readonly string[];
}

const placeOf = ({ machineId, type }: OpenCommand): string => `${machineId} ${findLane(type)}`;

/**
 * Decides which queued operations begin, oldest first. The commands of an operation begin together, because they meet
 * or belong to one backup. A waiting operation reserves nothing, so a dead node holds up no work on other nodes.
 */
export function planTurns(open: readonly OpenCommand[]): Turn[] {
  const taken = open.filter(({ isQueued }) => !isQueued).map(placeOf);
  const isFull = (command: OpenCommand): boolean => {
    const lane = findLane(command.type);
    return lane !== undefined && taken.filter((place) => place === placeOf(command)).length >= LANE_WIDTHS[lane];
  };
  const queued = Map.groupBy(
    open.filter(({ isQueued }) => isQueued),
    ({ operationId }) => operationId,
  );
  return [...queued].map(([operationId, commands]) => {
    const busyNodes = [...new Set(commands.filter(isFull).map(({ machineName }) => machineName))];
    if (busyNodes.length === 0) taken.push(...commands.map(placeOf));
    return { operationId, commands, busyNodes };
  });
}
