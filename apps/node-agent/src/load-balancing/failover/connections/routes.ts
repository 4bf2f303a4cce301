import type { DirectorVirtualService } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import { belongsTo, type ConnectionRoute, type IpvsConnection } from '#libs/ipvs';

const NO_PACKETS = { addresses: [], ports: [] };
const FTP_PORT = 21;

/** Returns a function that finds the service and real server of a connection, or null if it is not the cluster's. */
export function routeFinder(
  services: readonly DirectorVirtualService[],
): (one: IpvsConnection) => ConnectionRoute | null {
  const known = new Map<string, ConnectionRoute | null>();
  return (one) => {
    const key = `${one.protocol} ${one.virtualAddress} ${one.virtualPort} ${one.realServerAddress} ${one.realServerPort}`;
    if (!known.has(key)) known.set(key, routeOf(one, services));
    return known.get(key) ?? null;
  };
}

function routeOf(connection: IpvsConnection, services: readonly DirectorVirtualService[]): ConnectionRoute | null {
  const owning = (one: IpvsConnection): DirectorVirtualService[] =>
    services.filter(({ key, packets = NO_PACKETS }) => belongsTo(one, { key, packets }));
  const candidates = [
    ...owning(connection),
    // A persistent FTP service also accepts data connections, and its templates have no port (ip_vs_service_find).
    ...owning({ ...connection, virtualPort: FTP_PORT }).filter(({ config }) => config.persistence !== null),
    // If another program sets the marks, the marked packets are unknown, so only the real server identifies the
    // service.
    ...services.filter(({ key, packets }) => key.kind === 'firewall-mark' && packets === undefined),
  ];
  for (const { key, config, realServers, pool } of candidates) {
    const servers = [...realServers.map((server) => ({ ...server, ...server.config })), ...pool.sorryServers].filter(
      ({ address }) => canonicalAddress(address) === connection.realServerAddress,
    );
    const server = servers.find(({ port }) => port === connection.realServerPort) ?? servers[0];
    if (server === undefined) continue;
    return {
      forwardingMethod: server.forwardingMethod,
      mark: key.kind === 'firewall-mark' ? key.mark : 0,
      persistenceSeconds: config.persistence?.engine === null ? config.persistence.timeoutSeconds : null,
    };
  }
  return null;
}
