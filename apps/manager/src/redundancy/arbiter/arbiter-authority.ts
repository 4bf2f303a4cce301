import { isDeepStrictEqual } from 'node:util';
import { Injectable, Logger } from '@nestjs/common';
import {
  type CaFiles,
  certificateFacts,
  createCa,
  createRevocationList,
  isDue,
  issueServerCertificate,
  nodeServerName,
} from '#libs/pki';
import { Clock } from '../../platform/config/clock.js';
import { SEALED } from '../../platform/secrets/seal-mark.js';
import { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import type { ArbiterRecord, ArbiterCredentials } from './arbiter-record.js';

/** etcd reads its CA certificate only at startup, so the CA must last as long as the arbiter. */
const AUTHORITY_YEARS = 100;
const DAYS = 825;

/**
 * The arbiter's own CA. etcd gives write access to every client whose certificate its CA has signed. The cluster's CA
 * cannot be used for etcd, because it signs the certificate of every node.
 */
@Injectable()
export class ArbiterAuthority {
  private readonly logger = new Logger(ArbiterAuthority.name);

  constructor(
    private readonly cipher: SecretCipher,
    private readonly clock: Clock,
  ) {}

  async create(arbiterId: string): Promise<CaFiles> {
    const made = await createCa({ clusterId: `arbiter ${arbiterId}`, now: this.clock.now(), years: AUTHORITY_YEARS });
    return { caPem: made.caPem, caKeyPem: SEALED + (await this.cipher.encrypt(made.caKeyPem)) };
  }

  /** Returns the node's current credentials, or new ones if they are due for renewal or its addresses have changed. */
  async credentialsOf(
    { id, authority, papers }: ArbiterRecord,
    machineId: string,
    addresses: readonly string[],
  ): Promise<ArbiterCredentials | undefined> {
    const [present, now] = [papers[machineId], this.clock.now()];
    if (present !== undefined && isDeepStrictEqual(present.addresses, addresses) && !isDue(present.certificatePem, now))
      return present;
    const caKeyPem = await this.decryptKey(authority);
    if (caKeyPem === null) return present;
    const { certificatePem, keyPem } = await issueServerCertificate({
      caPem: authority.caPem,
      caKeyPem,
      now,
      days: DAYS,
      ipAddresses: addresses,
      dnsNames: [nodeServerName(machineId, id)],
    });
    return { certificatePem, keyPem: SEALED + (await this.cipher.encrypt(keyPem)), addresses };
  }

  /**
   * Replaces the record's credentials with `papers`, and revokes every certificate that was issued to a node which is
   * not in `nodeIds`. A node that only stops voting keeps its certificate, which it needs to hand its roles over.
   */
  async replaceCredentials(
    record: ArbiterRecord,
    papers: ArbiterRecord['papers'],
    nodeIds: ReadonlySet<string>,
  ): Promise<ArbiterRecord> {
    const issued = { ...record.issued };
    for (const [machineId, { certificatePem }] of [record.papers, papers].flatMap((one) => Object.entries(one))) {
      const isListed = record.issued !== undefined && record.papers[machineId]?.certificatePem === certificatePem;
      if (!isListed) issued[certificateFacts(certificatePem).serialNumber] = machineId;
    }
    const orphans = Object.entries(issued).flatMap(([serial, machineId]) => (nodeIds.has(machineId) ? [] : serial));
    const revoked = [...new Set([...(record.revoked ?? []), ...orphans])];
    const next = { ...record, papers, issued };
    const caKeyPem = record.revocations?.count === revoked.length ? null : await this.decryptKey(record.authority);
    if (caKeyPem === null) return next;
    const listPem = await createRevocationList({ caPem: record.authority.caPem, caKeyPem }, revoked, this.clock.now());
    return { ...next, revoked, revocations: { count: revoked.length, listPem } };
  }

  private async decryptKey({ caKeyPem }: CaFiles): Promise<string | null> {
    const key = await this.cipher.decrypt(caKeyPem.slice(SEALED.length));
    if (key === null)
      this.logger.error(
        "The arbiter's CA key was encrypted with a different secrets.key: restore that file from a backup.",
      );
    return key;
  }
}
