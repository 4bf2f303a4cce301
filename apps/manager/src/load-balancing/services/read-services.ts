import type { DirectorVirtualService } from '#libs/contracts';
import type { EntityManager } from 'typeorm';
import type { ViewedVirtualService } from '../../fleet/machine-documents/cluster-view.js';
import { RealServerEntity } from './real-server.entity.js';
import { namedService } from '../../fleet/machine-documents/virtual-service-key.js';
import { VirtualServiceEntity } from './virtual-service.entity.js';
import { readNodeAddresses } from '../addresses/read-addresses.js';

/** Reads every virtual service with its real servers, oldest first. */
export async function readServices(tx: EntityManager): Promise<ViewedVirtualService[]> {
  const services = await tx.find(VirtualServiceEntity, { order: { id: 'ASC' } });
  const servers = await tx.find(RealServerEntity, { order: { id: 'ASC' } });
  // Only the node that has a node address directs the services there.
  const owners = new Map((await readNodeAddresses(tx)).map(({ address, nodeId }) => [address, [nodeId]]));
  return services.map((service) => ({
    id: service.id,
    name: service.name,
    isEnabled: service.isEnabled,
    ...namedService(service),
    config: {
      scheduler: service.scheduler,
      schedulerFlags: [...service.schedulerFlags],
      persistence: service.persistence,
      onePacket: service.onePacket,
    },
    health: service.health,
    pool: service.pool,
    directorIds: owners.get(service.address ?? '') ?? service.directorIds,
    realServers: servers.filter((server) => server.virtualServiceId === service.id).map(toDirectorServer),
  }));
}

function toDirectorServer(server: RealServerEntity): DirectorVirtualService['realServers'][number] {
  const { id, nodeId, address, port, forwardingMethod, tunnel, weight, upperThreshold, lowerThreshold } = server;
  const { adminState, drainMode, checkPath } = server;
  return {
    id,
    nodeId,
    address,
    port,
    adminState,
    drainMode,
    ...(checkPath === null ? {} : { checkPath }),
    agent: null,
    config: { forwardingMethod, tunnel, weight, upperThreshold, lowerThreshold },
  };
}
