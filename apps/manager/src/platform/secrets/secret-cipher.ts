import { createCipheriv, createDecipheriv, hkdfSync, randomBytes } from 'node:crypto';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { Inject, Injectable } from '@nestjs/common';
import { MANAGER_CONFIG, type ManagerConfig } from '../config/manager-config.js';

const KEY_BYTES = 32;
const NONCE_BYTES = 12;
const TAG_BYTES = 16;

/**
 * Encrypts secrets for storage in the database (AES-256-GCM). The key is in the state directory, never in the database.
 */
@Injectable()
export class SecretCipher {
  private key: Promise<Buffer> | undefined;

  constructor(@Inject(MANAGER_CONFIG) private readonly config: ManagerConfig) {}

  encrypt(secret: string): Promise<string> {
    return this.encryptWith(randomBytes(NONCE_BYTES), secret);
  }

  /** Returns a secret that need not be stored, because the same purpose always gives the same secret. */
  async derive(purpose: string): Promise<string> {
    return Buffer.from(hkdfSync('sha256', await this.readKey(), '', purpose, KEY_BYTES)).toString('hex');
  }

  /** Encrypts a derived secret to the same text each time, so that the documents which contain it do not change. */
  async encryptRepeatably(secret: string): Promise<string> {
    const nonce = Buffer.from(await this.derive(`nonce of ${secret}`), 'hex').subarray(0, NONCE_BYTES);
    return this.encryptWith(nonce, secret);
  }

  private async encryptWith(nonce: Buffer, secret: string): Promise<string> {
    const cipher = createCipheriv('aes-256-gcm', await this.readKey(), nonce);
    const encrypted = Buffer.concat([cipher.update(secret, 'utf8'), cipher.final()]);
    return Buffer.concat([nonce, cipher.getAuthTag(), encrypted]).toString('base64');
  }

  /** Returns null if the text was encrypted with another key. */
  async decrypt(text: string): Promise<string | null> {
    const bytes = Buffer.from(text, 'base64');
    const decipher = createDecipheriv('aes-256-gcm', await this.readKey(), bytes.subarray(0, NONCE_BYTES));
    decipher.setAuthTag(bytes.subarray(NONCE_BYTES, NONCE_BYTES + TAG_BYTES));
    try {
      const decrypted = decipher.update(bytes.subarray(NONCE_BYTES + TAG_BYTES));
      return Buffer.concat([decrypted, decipher.final()]).toString('utf8');
    } catch {
      return null;
    }
  }

  private readKey(): Promise<Buffer> {
    this.key ??= ensureSecretsKey(this.config.stateDir);
    return this.key;
  }
}

/**
 * Creates the key if it is missing. It must exist from the start, so that backups and copies for another manager
 * include it.
 */
export async function ensureSecretsKey(stateDir: string): Promise<Buffer> {
  const path = join(stateDir, 'secrets.key');
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, randomBytes(KEY_BYTES).toString('base64'), { mode: 0o600, flag: 'wx' }).catch(ifThere);
  const key = Buffer.from(await readFile(path, 'utf8'), 'base64');
  if (key.length !== KEY_BYTES) throw new Error(`${path} is not a key of ${KEY_BYTES} bytes`);
  return key;
}

function ifThere(error: unknown): void {
  if (!(error instanceof Error && 'code' in error && error.code === 'EEXIST')) throw error;
}
