import type { DirectorVirtualService, ServiceHealth } from '#libs/contracts';
import { HEALTH_PATH } from '#libs/sites';

type Server = Pick<DirectorVirtualService['realServers'][number], 'nodeId' | 'adminState' | 'drainMode'>;

interface Service extends Pick<DirectorVirtualService, 'config' | 'health'> {
  readonly realServers: readonly Server[];
}

/** Whether a service asks the health page of app servers. */
export const checksHealthPage = ({ checks }: ServiceHealth): boolean =>
  checks.some((check) => 'target' in check && check.target === HEALTH_PATH);

/**
 * Drains the enabled servers of nodes in maintenance, in the services of one director.
 *
 * App servers share their sessions, so they drain firmly. During a graceful drain, a director has to remove failed
 * servers from its table, which would cut the requests that wait while the node hands its store over. The kernel has one
 * setting for all services, so any other graceful drain takes precedence.
 */
export function withMaintenanceDrains<T extends Service>(
  services: readonly T[],
  nodeIds: ReadonlySet<string>,
): readonly T[] {
  if (nodeIds.size === 0) return services;
  const isAffected = ({ adminState, nodeId }: Server): boolean =>
    adminState === 'enabled' && nodeId !== null && nodeIds.has(nodeId);
  const keepsClients = ({ config, health, realServers }: Service): boolean =>
    config.persistence !== null &&
    realServers.some(
      (server) =>
        server.drainMode === 'graceful' &&
        (server.adminState === 'drain' || (isAffected(server) && !checksHealthPage(health))),
    );
  const mayMoveClients = !services.some(keepsClients);
  const drain = (server: Server, { health }: Service): Server => {
    const isFirm = mayMoveClients && server.drainMode === 'graceful' && checksHealthPage(health);
    return { ...server, adminState: 'drain', drainMode: isFirm ? 'firm' : server.drainMode };
  };
  return services.map((service) => ({
    ...service,
    realServers: service.realServers.map((server) => (isAffected(server) ? drain(server, service) : server)),
  }));
}
