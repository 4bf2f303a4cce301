import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { AccountKey } from '#libs/acme';
import { rowsOf } from '../platform/database/rows-of.js';
import { SecretCipher } from '../platform/secrets/secret-cipher.js';

/** Stores the one key with which the manager signs its requests to all CAs. Nodes get only its thumbprint. */
@Injectable()
export class AcmeAccount {
  constructor(private readonly cipher: SecretCipher) {}

  /** Returns null if there is no key, or if it was encrypted with another secrets.key. */
  async readKey(tx: EntityManager): Promise<AccountKey | null> {
    const [row] = await rowsOf<{ key: string }>(tx, 'SELECT encrypted_key AS key FROM acme_account');
    const pem = row === undefined ? null : await this.cipher.decrypt(row.key);
    return pem === null ? null : new AccountKey(pem);
  }

  /** Call this only within a change, so that the nodes get the thumbprint of a new key. */
  async ensureKey(tx: EntityManager): Promise<void> {
    if ((await this.readKey(tx)) !== null) return;
    const pem = AccountKey.generatePem();
    await tx.query(
      `INSERT INTO acme_account (encrypted_key, thumbprint) VALUES ($1, $2)
       ON CONFLICT (is_only) DO UPDATE SET encrypted_key = $1, thumbprint = $2`,
      [await this.cipher.encrypt(pem), await new AccountKey(pem).thumbprint()],
    );
  }
}
