import { Injectable } from '@nestjs/common';
import type { Enrolment } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { ClusterCertificates } from '../../fleet/certificates/cluster-certificates.js';
import { ManagerEndpointsService } from '../../fleet/cluster/manager-endpoints.js';
import { readCluster } from '../../fleet/cluster/read-cluster.js';
import { Transactor } from '../../platform/database/transactor.js';
import { MachineAccess } from '../../platform/redis/machine-access.js';
import { createRedisPassword, machineUser } from '../../platform/redis/machine-acl.js';
import type { Machine } from '../../fleet/machines/machine.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';

/** Creates what a new node needs: its certificate, its Redis user, and the enrolment message that carries both. */
@Injectable()
export class Enrolments {
  constructor(
    private readonly certificates: ClusterCertificates,
    private readonly endpoints: ManagerEndpointsService,
    private readonly machines: MachineRepository,
    private readonly access: MachineAccess,
    private readonly transactor: Transactor,
  ) {}

  async certify(machineId: string, csrPem: string): Promise<string> {
    const { certificatePem, serialNumber, notAfter } = await this.certificates.signNode(machineId, csrPem);
    await this.transactor.run((tx) =>
      this.machines.note(tx, machineId, {
        certificateSerial: serialNumber,
        certificateExpiresAt: new Date(notAfter),
      }),
    );
    return certificatePem;
  }

  /** Creates a new password on every call. The node receives it in the enrolment; the database stores only its hash. */
  async openQueue(machineId: string): Promise<string> {
    const { password, hash } = createRedisPassword();
    await this.transactor.run((tx) => this.machines.note(tx, machineId, { redisHash: hash }));
    await this.access.grant(machineId, hash);
    return password;
  }

  async make(machine: Machine, certificatePem: string, password: string): Promise<Enrolment> {
    const cluster = await readCluster(this.transactor.reader);
    if (cluster.name === null) throw new DomainError('cluster-not-set-up', 'The cluster has no name yet.');
    return {
      clusterId: cluster.id,
      clusterName: cluster.name,
      machineId: machine.id,
      machineName: machine.name,
      roles: [...machine.roles],
      epoch: cluster.epoch,
      caPem: await this.certificates.read('ca.pem'),
      certificatePem,
      endpoints: this.endpoints.listEnrolmentEndpoints(cluster),
      redis: { username: machineUser(machine.id), password },
    };
  }
}
