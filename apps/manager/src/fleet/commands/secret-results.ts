import type { CommandOutcome } from '#libs/contracts';
import type { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import { isSecretResult } from '../../records/operations/operation.js';

/** A result that arrives after its request has given up stays in the database, so a secret one must not be readable. */
export async function withEncryptedResult(cipher: SecretCipher, outcome: CommandOutcome): Promise<CommandOutcome> {
  return { ...outcome, result: { encrypted: await cipher.encrypt(JSON.stringify(outcome.result ?? null)) } };
}

export async function decryptResult(cipher: SecretCipher, stored: object | null): Promise<unknown> {
  const text = isSecretResult(stored) ? await cipher.decrypt(String(stored.encrypted)) : null;
  return text === null ? null : JSON.parse(text);
}
