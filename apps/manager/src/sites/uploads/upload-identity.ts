import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import type { DocumentSections } from '#libs/contracts';
import { createSelfSigned } from '#libs/pki';
import { createHostKeys, type HostKey } from '#libs/uploads';
import { KindServices } from '../../changes/kinds/kind-services.js';
import { NeedsPreparation } from '../../changes/preparation.js';
import type { SectionContext } from '../../fleet/machine-documents/cluster-view.js';
import { preparedRows } from '../../platform/database/prepared.js';
import { ACCOUNTS_IN_USE } from './upload-account.js';

/** The private keys are encrypted. */
export interface Identity {
  readonly hostKeys: readonly HostKey[];
  readonly certificate: { readonly certificatePem: string; readonly keyPem: string };
}

/** Clients trust the certificate by its fingerprint, so a renewal would make all of them show a warning. */
const CERTIFICATE_DAYS = 30 * 365;

/** The host keys and the certificate that the upload servers of all nodes share. They are created once and never change. */
@Injectable()
export class UploadIdentity {
  /** Kept in memory, so that dry runs before the first account do not each generate an RSA key. */
  private generated: Identity | undefined;

  constructor(private readonly services: KindServices) {}

  /** Returns null until the first account has been added. */
  async read(tx: EntityManager): Promise<Identity | null> {
    const [row] = await preparedRows<{ identity: Identity }>(tx, 'SELECT identity FROM upload_identity');
    return row?.identity ?? null;
  }

  async ensure(tx: EntityManager): Promise<void> {
    if ((await this.read(tx)) !== null) return;
    if (this.generated === undefined) {
      throw new NeedsPreparation(async () => {
        this.generated ??= await this.generate();
      });
    }
    await tx.query('INSERT INTO upload_identity (identity) VALUES ($1) ON CONFLICT DO NOTHING', [this.generated]);
  }

  /** Reads the section `uploads`, which the app servers get only while a site has an account. */
  async readSections(tx: EntityManager, { machines }: SectionContext): Promise<Map<string, DocumentSections>> {
    const [row] = await preparedRows<{ identity: Identity; hasFtps: boolean; hasShell: boolean }>(
      tx,
      `SELECT identity, EXISTS (SELECT FROM ${ACCOUNTS_IN_USE} WHERE a.spec @> '{"ftps": true}') AS "hasFtps",
         EXISTS (SELECT FROM ${ACCOUNTS_IN_USE} WHERE s.allows_shell) AS "hasShell"
       FROM upload_identity WHERE EXISTS (SELECT FROM ${ACCOUNTS_IN_USE})`,
    );
    if (row === undefined) return new Map();
    const { hostKeys, certificate } = row.identity;
    const uploads = {
      hostKeys: hostKeys.map(({ privateKey }) => ({ keyPem: privateKey })),
      ftps: row.hasFtps ? certificate : null,
      ...(row.hasShell ? { hasShell: true } : {}),
    };
    return new Map(machines.filter(({ roles }) => roles.includes('app-server')).map(({ id }) => [id, { uploads }]));
  }

  private async generate(): Promise<Identity> {
    const { services } = this;
    const hostKeys: HostKey[] = [];
    for (const { publicKey, privateKey } of await createHostKeys()) {
      hostKeys.push({ publicKey, privateKey: await services.encryptSecret(privateKey) });
    }
    const signing = { commonName: 'FTPS', now: services.clock.now(), days: CERTIFICATE_DAYS };
    const { certificatePem, keyPem } = await createSelfSigned(signing);
    return { hostKeys, certificate: { certificatePem, keyPem: await services.encryptSecret(keyPem) } };
  }
}
