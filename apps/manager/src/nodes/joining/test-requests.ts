import { Injectable } from '@nestjs/common';
import type { JoinTestRequest } from '#libs/contracts';
import type { MachineRole } from '#libs/domain';
import { fingerprintOf } from '#libs/pki';
import { readAddresses } from '../../load-balancing/addresses/read-addresses.js';
import { ClusterCertificates } from '../../fleet/certificates/cluster-certificates.js';
import { ManagerEndpointsService } from '../../fleet/cluster/manager-endpoints.js';
import { readCluster } from '../../fleet/cluster/read-cluster.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { MINIMUM_AGENT_VERSION, MINIMUM_FREE_BYTES } from './manager-checks.js';

/** Collects the information that a node needs to test itself. */
@Injectable()
export class TestRequests {
  constructor(
    private readonly certificates: ClusterCertificates,
    private readonly endpoints: ManagerEndpointsService,
    private readonly machines: MachineRepository,
    private readonly store: ObservationStore,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  /** The node need not reach the dead member that it replaces. */
  async make(roles: readonly MachineRole[], replacedId?: string): Promise<JoinTestRequest> {
    const tx = this.transactor.reader;
    const cluster = await readCluster(tx);
    const machines = await this.machines.list();
    const virtualIps = await readAddresses(tx, 'virtual-ip');
    return {
      clusterId: cluster.id,
      roles: [...roles],
      managerNow: this.clock.now().toISOString(),
      endpoints: this.endpoints.listOutsideEndpoints(cluster),
      caFingerprint: fingerprintOf(await this.certificates.read('ca.pem')),
      directors: machines
        .filter(
          (machine) => machine.roles.includes('director') && machine.state === 'member' && machine.id !== replacedId,
        )
        .map(({ id, name, addresses }) => ({
          id,
          name,
          macs: this.macsOf(id),
          addresses: addresses.map(({ address }) => address).slice(0, 64),
        })),
      virtualIps: virtualIps.map(({ address }) => address),
      minimumAgentVersion: MINIMUM_AGENT_VERSION,
      minimumFreeBytes: MINIMUM_FREE_BYTES,
    };
  }

  private macsOf(machineId: string): string[] {
    const addresses = this.store.getLatest(machineId)?.report.addresses ?? [];
    return [...new Set(addresses.flatMap(({ mac }) => (mac === null ? [] : [mac])))].slice(0, 64);
  }
}
