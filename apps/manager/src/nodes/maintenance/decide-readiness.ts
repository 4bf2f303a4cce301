import { type LeftOver, leftOverText, sumOfLeftOvers } from '#libs/pool';
import { describeLosses } from '../outages/forecast-texts.js';
import type { ShutdownForecast } from '../outages/shutdown-forecasts.js';
import type { Readiness } from './maintenance.js';

/** What the directors report about one real server on the node. */
export interface SeenOnNode {
  readonly left: LeftOver;
  readonly emptyInSeconds: number | null;
  readonly isKnown: boolean;
  readonly isApplied: boolean;
}

/** The state of the node's own director role. */
export interface OwnDirection {
  /** Number of other directors that are members and not in maintenance. */
  readonly others: number;
  /** Whether all other directors are reporting and have applied their configuration. */
  readonly areOthersReady: boolean;
  /** Virtual IPs that the node still holds. Null if the node is not reporting. */
  readonly carried: readonly string[] | null;
}

/**
 * Decides whether a node is safe to reboot. A node is safe only if it has no connections left and nothing is pending. A
 * node whose state is unknown counts as not safe.
 */
export function decideReadiness(
  servers: readonly SeenOnNode[],
  direction: OwnDirection | null,
  heldRoles: readonly string[] = [],
): Readiness {
  const left = sumOfLeftOvers(servers.map((server) => server.left));
  const ends = servers.map(({ emptyInSeconds }) => emptyInSeconds).filter((seconds) => seconds !== null);
  const counts = {
    activeConnections: left.connections,
    closingConnections: left.closing,
    pinnedClients: left.clients,
    emptyInSeconds: ends.length === 0 ? null : Math.max(...ends),
  };
  const toReadiness = (stage: Readiness['stage'], reason: string): Readiness => ({ stage, reason, ...counts });
  if (direction?.others === 0) {
    return toReadiness(
      'never',
      'This node is the only working director, so its virtual services stop while it is down.',
    );
  }
  if (heldRoles.length > 0) {
    return toReadiness(
      'stopping',
      `The node still holds ${heldRoles.join(', ')}. A writer role moves when another node is ready, unless the role is locked or failover is disabled.`,
    );
  }
  if (servers.some(({ isKnown }) => !isKnown))
    return toReadiness('unknown', "A director of the node's services is not reporting.");
  if (servers.some(({ isApplied }) => !isApplied)) {
    return toReadiness('stopping', 'Waiting for the directors to stop sending new connections to the node.');
  }
  // Wait for closing connections too. A client that has closed its side of a connection may still be receiving data.
  // With direct routing the director cannot see that data, and a reboot would interrupt the transfer.
  if (!left.isEmpty || left.closing > 0) return toReadiness('emptying', `${leftOverText(left)}.`);
  return direction === null ? toReadiness('safe', SAFE) : directorReadiness(direction, toReadiness);
}

/** A drained node is still not safe to reboot if the cluster would lose something without it. */
export function applyForecast(drained: Readiness, forecast: ShutdownForecast): Readiness {
  const { consequences, hazards, movingRoles, delays } = forecast;
  const losses = describeLosses(consequences);
  if (losses !== null || hazards.length > 0) {
    // The progress of the drain stays visible for an admin who accepts the loss.
    return {
      ...drained,
      stage: 'never',
      reason: `${losses ?? hazards.join(' ')} ${[drained.reason, ...delays].join(' ')}`,
    };
  }
  if (delays.length > 0 && drained.stage !== 'never')
    return { ...drained, stage: 'stopping', reason: delays.join(' ') };
  if (drained.stage !== 'safe' || movingRoles.length === 0) return drained;
  return { ...drained, stage: 'stopping', reason: `Waiting for another node to serve ${movingRoles.join(', ')}.` };
}

const SAFE = 'No connections are left, and no new ones are sent to the node.';

function directorReadiness(
  { carried, areOthersReady }: OwnDirection,
  toReadiness: (stage: Readiness['stage'], reason: string) => Readiness,
): Readiness {
  if (carried === null)
    return toReadiness('unknown', 'The node is not reporting, so it is unknown which virtual IPs it holds.');
  if (carried.length > 0) return toReadiness('stopping', `The node still holds ${carried.join(', ')}.`);
  if (!areOthersReady) return toReadiness('stopping', 'The directors that take over have not applied the change yet.');
  return toReadiness('safe', SAFE);
}
