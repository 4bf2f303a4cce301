import type { EntityManager } from 'typeorm';
import { DATABASES_PER_USER, type HostedDatabase, type HostedDatabaseUser, type WebTool } from '#libs/contracts';
import { hashDatabasePassword } from '#libs/pki';
import { SEALED } from '../../platform/secrets/seal-mark.js';
import type { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import { readRecoveries } from '../../node-recovery/model/recovery.js';
import { deriveToolId, deriveToolPassword, nameToolLogin, readWebmailDatabase } from '../model/tool-logins.js';

/** The slow queries of one site must leave most of Adminer's PHP workers to the other sites. */
const ADMINER_CONNECTIONS = 6;

export async function describeToolUser(
  cipher: SecretCipher,
  tool: WebTool,
  owner: { readonly id: string; readonly isLocked: boolean },
  databases: readonly HostedDatabase[],
): Promise<HostedDatabaseUser> {
  const name = nameToolLogin(tool, owner.id);
  const hash = hashDatabasePassword(await deriveToolPassword(cipher, name));
  return {
    id: deriveToolId('user', owner.id),
    isLocked: owner.isLocked,
    siteId: owner.id,
    name,
    passwordHash: SEALED + (await cipher.encryptRepeatably(hash)),
    isReadOnly: false,
    databases: databases.slice(0, DATABASES_PER_USER).map((database) => database.name),
    ...(tool === 'adminer' && { maxConnections: ADMINER_CONNECTIONS }),
  };
}

export async function readWebmailAccount(
  tx: EntityManager,
  cipher: SecretCipher,
): Promise<{ readonly database: HostedDatabase; readonly user: HostedDatabaseUser } | null> {
  const database = await readWebmailDatabase(tx);
  if (database === null) return null;
  // A recovery skips a database in which Roundcube has already created its tables again.
  const isLocked = (await readRecoveries(tx)).some(({ items }) => items.some(({ name }) => name === database.name));
  return { database, user: await describeToolUser(cipher, 'webmail', { id: database.siteId, isLocked }, [database]) };
}
