import { Inject, Injectable } from '@nestjs/common';
import type { ManagerEndpoints } from '#libs/contracts';
import { isInOverlay } from '#libs/net';
import { MANAGER_CONFIG, type ManagerConfig } from '../../platform/config/manager-config.js';
import type { ClusterRecord } from './cluster.js';
import { ManagerAddresses } from './manager-addresses.js';
import { livingPair } from './manager-pair.js';

const DEFAULT_API_PORT = 7443;
const ADDRESSES_MAX = 16;

/** Lists the addresses at which agents reach the manager: the quorum IP first, then its other addresses. */
@Injectable()
export class ManagerEndpointsService {
  constructor(
    @Inject(MANAGER_CONFIG) private readonly config: ManagerConfig,
    private readonly addresses: ManagerAddresses,
  ) {}

  listEndpoints(cluster: Pick<ClusterRecord, 'quorumIp' | 'managerPair' | 'endpointsSequence'>): ManagerEndpoints {
    const own = this.addresses.list().map(({ address }) => address);
    const first = cluster.quorumIp === null ? [] : [cluster.quorumIp];
    const pair = livingPair(cluster);
    const coming = pair === null ? [] : [pair.address];
    // Once a manager pair is running, only its shared address is listed. The two nodes' own addresses are omitted,
    // because an agent could then connect to the standby's Redis, from which no manager reads.
    const addresses = pair === null || pair.phase === 'starting' ? [...first, ...own, ...coming] : coming;
    return {
      addresses: [...new Set(addresses)].slice(0, ADDRESSES_MAX),
      redisPort: this.config.redisTlsPort,
      apiPort: this.config.apiPort === 0 ? DEFAULT_API_PORT : this.config.apiPort,
      sequence: cluster.endpointsSequence,
    };
  }

  /** Lists the addresses for a host that is not a member yet, and so is not in the overlay network. */
  listOutsideEndpoints(cluster: ClusterRecord): ManagerEndpoints {
    const endpoints = this.listEndpoints(cluster);
    const isOutside = (address: string): boolean => !isInOverlay(address, cluster.overlay);
    const present = this.addresses.list();
    // An address on the loopback device is a virtual IP, which may lead to the other server.
    const served = new Set(present.filter(({ device }) => device === 'lo').map(({ address }) => address));
    const own = present.map(({ address }) => address).filter((address) => !served.has(address));
    const addresses = endpoints.addresses.some(isOutside) ? endpoints.addresses : own;
    return { ...endpoints, addresses: [...new Set(addresses.filter(isOutside))].slice(0, ADDRESSES_MAX) };
  }

  /** A new member gets the document that sets its overlay up through the manager's own addresses. */
  listEnrolmentEndpoints(cluster: ClusterRecord): ManagerEndpoints {
    const endpoints = this.listEndpoints(cluster);
    if (!endpoints.addresses.every((address) => isInOverlay(address, cluster.overlay))) return endpoints;
    return { ...endpoints, directAddresses: this.listOutsideEndpoints(cluster).addresses };
  }
}
