import { createHash, X509Certificate } from 'node:crypto';
import { isIPv6 } from 'node:net';
import { Injectable } from '@nestjs/common';
import { fingerprintOf } from '#libs/pki';
import { ClusterCertificates } from '../../fleet/certificates/cluster-certificates.js';
import { ManagerEndpointsService } from '../../fleet/cluster/manager-endpoints.js';
import { readCluster } from '../../fleet/cluster/read-cluster.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { InstallSource } from './install-script.js';

/** Provides the manager's addresses and certificate fingerprints for join and install commands. */
@Injectable()
export class InstallSources {
  constructor(
    private readonly certificates: ClusterCertificates,
    private readonly endpoints: ManagerEndpointsService,
    private readonly transactor: Transactor,
  ) {}

  async forToken(token: string): Promise<InstallSource> {
    const { addresses, apiPort } = this.endpoints.listOutsideEndpoints(await readCluster(this.transactor.reader));
    const certificate = await this.certificates.read('manager.pem');
    const key = new X509Certificate(certificate).publicKey.export({ type: 'spki', format: 'der' });
    return {
      managers: addresses.map((address) => `${isIPv6(address) ? `[${address}]` : address}:${apiPort}`),
      fingerprint: fingerprintOf(certificate),
      keyPin: createHash('sha256').update(key).digest('base64'),
      token,
    };
  }
}
