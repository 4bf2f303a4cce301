import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { readServiceCertificate } from '../../https/model/service-certificates.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { TlsVersion } from '../../platform/listener/listener-settings.js';

/** The TLS settings of the API and the panel. */
export interface ManagerSettings {
  readonly id: string;
  readonly revision: number;
  readonly createdAt: Date;
  readonly updatedAt: Date;
  readonly minTlsVersion: TlsVersion;
  /** The uploaded certificate with its chain. Null if the cluster's certificate is used. */
  readonly certificatePem: string | null;
  readonly sealedKey: string | null;
}

export type ManagerSettingsPatch = Partial<Pick<ManagerSettings, 'minTlsVersion' | 'certificatePem' | 'sealedKey'>>;

const COLUMNS = `id, revision, created_at AS "createdAt", updated_at AS "updatedAt", min_tls_version AS "minTlsVersion",
  certificate_pem AS "certificatePem", sealed_key AS "sealedKey"`;

@Injectable()
export class ManagerSettingsRepository {
  constructor(private readonly transactor: Transactor) {}

  async get(manager: EntityManager = this.transactor.reader, isLocked = false): Promise<ManagerSettings> {
    const lock = isLocked ? 'FOR UPDATE' : '';
    const [row] = await rowsOf<ManagerSettings>(manager, `SELECT ${COLUMNS} FROM manager_settings ${lock}`);
    if (row === undefined) throw new Error('The table manager_settings is empty');
    return row;
  }

  /** The certificate for the panel's service domains, which is used unless one has been uploaded. */
  readAutomaticCertificate(): ReturnType<typeof readServiceCertificate> {
    return readServiceCertificate(this.transactor.reader, 'panel');
  }

  async change(tx: EntityManager, patch: ManagerSettingsPatch): Promise<ManagerSettings> {
    const present = await this.get(tx);
    const { minTlsVersion = present.minTlsVersion } = patch;
    const { certificatePem, sealedKey } = { ...present, ...patch };
    await tx.query(
      `UPDATE manager_settings SET min_tls_version = $1, certificate_pem = $2, sealed_key = $3, revision = revision + 1,
         updated_at = now()`,
      [minTlsVersion, certificatePem, sealedKey],
    );
    return this.get(tx);
  }
}
