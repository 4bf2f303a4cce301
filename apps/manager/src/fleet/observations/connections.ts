import type { MachineReport, ObservedRealServer } from '#libs/contracts';
import type { ServerUsage } from '#libs/pool';
import { type Connections, connectionsIn } from './report-index.js';

/** Sums the connections that the directors have to real servers at these addresses. */
export function connectionsTo(addresses: readonly string[], reports: readonly MachineReport[]): Connections {
  const each = [...new Set(addresses)].flatMap((address) => reports.map((report) => connectionsIn(report, address)));
  return {
    active: each.reduce((sum, { active }) => sum + active, 0),
    inactive: each.reduce((sum, { inactive }) => sum + inactive, 0),
  };
}

export const totalOf = ({ active, inactive }: Connections): number => active + inactive;

/** Returns a server's connection counts. While it drains, the director's exact count of persistent clients is used. */
export const usageOf = (server: ObservedRealServer): ServerUsage => ({
  activeConnections: server.activeConnections,
  inactiveConnections: server.inactiveConnections,
  pinnedClients: server.drain?.pinnedClients ?? server.persistentConnections,
});
