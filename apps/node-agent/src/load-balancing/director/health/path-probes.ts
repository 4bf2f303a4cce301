import {
  asksPort,
  type CheckPath,
  type DirectorVirtualService,
  type HealthCheckSpec,
  type ServiceHealth,
} from '#libs/contracts';
import { virtualAddressesOf, type IpvsService, type RealServerConfig } from '#libs/domain';
import { familyOfKey } from '#libs/ipvs';
import type { PathMarks } from './path-marks.js';

/** A server that may receive a service's clients: a real server or a sorry server. */
export interface ProbedServer {
  readonly id: string;
  readonly address: string;
  readonly port: number;
  readonly config: RealServerConfig;
  readonly role: 'pool' | 'sorry';
  readonly health: ServiceHealth;
  /** Whether to probe this server directly or through the virtual IP. If absent, the setting of each check applies. */
  readonly checkPath?: CheckPath | undefined;
}

export const pathName = (serviceId: string, serverId: string): string => `${serviceId}/${serverId}`;

/** Whether the check goes through the virtual IP. A service with a user-defined firewall mark has no virtual IP. */
export function takesPath(
  check: HealthCheckSpec,
  service: DirectorVirtualService,
  { checkPath = check.path }: Pick<ProbedServer, 'checkPath'>,
): boolean {
  return checkPath === 'virtual-service' && virtualAddressesOf(service).length > 0 && asksPort(check);
}

/** Lists all real servers and sorry servers of a service. */
export function checkableServers(service: DirectorVirtualService): ProbedServer[] {
  const pool = service.realServers.map(({ id, address, port, config, checkPath }): ProbedServer => ({
    id,
    address,
    port,
    config,
    checkPath,
    role: 'pool',
    health: service.health,
  }));
  const sorry = service.pool.sorryServers.map(
    ({ id, address, port, forwardingMethod, weight, health }): ProbedServer => ({
      id,
      address,
      port,
      config: { forwardingMethod, tunnel: null, weight, upperThreshold: 0, lowerThreshold: 0 },
      role: 'sorry',
      health: health ?? service.health,
    }),
  );
  return [...pool, ...sorry];
}

/** The servers of a service that are checked: those that are not disabled, and the sorry servers. */
export function probedServers(service: DirectorVirtualService): ProbedServer[] {
  const disabled = new Set(service.realServers.filter((one) => one.adminState === 'disabled').map(({ id }) => id));
  return checkableServers(service).filter(({ id }) => !disabled.has(id));
}

/**
 * Caches the result of `pathServers` per service, because even an idle director calls that function repeatedly.
 * Documents are immutable, so the cache never goes stale.
 */
const knownPathServers = new WeakMap<DirectorVirtualService, readonly ProbedServer[]>();

/** Lists the servers that are probed through the virtual IP. */
export function pathServers(service: DirectorVirtualService): readonly ProbedServer[] {
  const known = knownPathServers.get(service);
  if (known !== undefined) return known;
  const found = probedServers(service).filter((server) =>
    server.health.checks.some((check) => takesPath(check, service, server)),
  );
  knownPathServers.set(service, found);
  return found;
}

/** Builds the internal IPVS services. Each has its own firewall mark and contains only one server. */
export function pathServices(
  services: readonly DirectorVirtualService[],
  marks: PathMarks,
  serversOf: (service: DirectorVirtualService) => readonly ProbedServer[],
): IpvsService[] {
  return services.flatMap((service) =>
    serversOf(service).flatMap(({ id, address, port, config }): IpvsService[] => {
      const mark = marks.markOf(pathName(service.id, id));
      if (mark === undefined) return [];
      const { forwardingMethod, tunnel } = config;
      return [
        {
          key: { kind: 'firewall-mark', family: familyOfKey(service.key), mark },
          config: { scheduler: 'rr', schedulerFlags: [], persistence: null, onePacket: false },
          realServers: [
            {
              address,
              port,
              config: { forwardingMethod, tunnel, weight: 1, upperThreshold: 0, lowerThreshold: 0 },
            },
          ],
        },
      ];
    }),
  );
}
