import type { DirectorRealServer, MachineReport, ObservedRealServer, ObservedVirtualService } from '#libs/contracts';

/** Connections as ipvsadm(8) counts them: `active` are established, and `inactive` are in any other state. */
export interface Connections {
  readonly active: number;
  readonly inactive: number;
}

interface ReportIndex {
  readonly services: ReadonlyMap<string, ObservedVirtualService>;
  readonly connections: ReadonlyMap<string, Connections>;
}

/** Reports are immutable, so each one is indexed only once. */
const indexes = new WeakMap<MachineReport, ReportIndex>();

function indexOf(report: MachineReport): ReportIndex {
  const known = indexes.get(report);
  if (known !== undefined) return known;
  const services = new Map<string, ObservedVirtualService>();
  const connections = new Map<string, Connections>();
  for (const service of report.virtualServices) {
    if (service.id !== null && !services.has(service.id)) services.set(service.id, service);
    for (const { address, activeConnections, inactiveConnections } of service.realServers) {
      const { active, inactive } = connections.get(address) ?? { active: 0, inactive: 0 };
      connections.set(address, { active: active + activeConnections, inactive: inactive + inactiveConnections });
    }
  }
  const index = { services, connections };
  indexes.set(report, index);
  return index;
}

export const serviceIn = (report: MachineReport, id: string): ObservedVirtualService | null =>
  indexOf(report).services.get(id) ?? null;

/** Returns a director's connections to the real servers at one address. */
export const connectionsIn = (report: MachineReport, address: string): Connections =>
  indexOf(report).connections.get(address) ?? { active: 0, inactive: 0 };

const placeOf = ({ address, port }: { readonly address: string; readonly port: number }): string =>
  `${address} ${port}`;

/** Returns a function that finds the observed server for a desired one, by id or else by address and port. */
export function serversIn(
  service: ObservedVirtualService | null,
): (wanted: DirectorRealServer) => ObservedRealServer | null {
  const byId = new Map<string, ObservedRealServer>();
  const byPlace = new Map<string, ObservedRealServer>();
  for (const server of service?.realServers ?? []) {
    if (server.id === null) byPlace.set(placeOf(server), server);
    else byId.set(server.id, server);
  }
  return (wanted) => byId.get(wanted.id) ?? byPlace.get(placeOf(wanted)) ?? null;
}
