import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { ManagerConfig } from '#libs/config';
import { DomainError, messageOf } from '#libs/errors';
import { asOwnerOf, ownerOf, writeWhole } from '#libs/installation';
import { generatedPassphraseOf } from '../backups/model/backup-directory.js';

/** A backup has all keys of the cluster, so one that leaves the host gets a passphrase even if none is set. */
export async function choosePassphraseFile(config: ManagerConfig): Promise<string | undefined> {
  if (config.backupPassphraseFile !== undefined || config.backupCopyTo === undefined)
    return config.backupPassphraseFile;
  const file = generatedPassphraseOf(config.stateDir);
  const generate = (): Promise<void> => writeWhole(file, `${randomBytes(24).toString('base64url')}\n`, { mode: 0o600 });
  if (!existsSync(file)) await asOwnerOf(await ownerOf(config.stateDir), generate);
  return file;
}

/** Returns the passphrase of this host's scheduled backups, or null if it has none. */
export function readOwnPassphrase({ backupPassphraseFile, stateDir }: ManagerConfig): Promise<string | null> {
  const generated = generatedPassphraseOf(stateDir);
  return readPassphrase(backupPassphraseFile ?? (existsSync(generated) ? generated : undefined));
}

/** Returns the first line of the file. Returns null if no file is given, which means no encryption. */
export async function readPassphrase(file: string | undefined): Promise<string | null> {
  if (file === undefined) return null;
  const text = await readFile(file, 'utf8').catch((error: unknown) => {
    throw new DomainError('not-found', `The passphrase cannot be read: ${messageOf(error)}`, { cause: error });
  });
  const [line = ''] = text.split(/\r?\n/);
  if (line !== '') return line;
  throw new DomainError('invalid-input', `The first line of ${file} is empty.`, {
    hint: 'Put the passphrase on the first line.',
  });
}
