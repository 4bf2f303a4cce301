import { createHash } from 'node:crypto';
import type { EntityManager } from 'typeorm';
import { TIME_LEN } from 'ulid';
import type { HostedDatabase, WebTool } from '#libs/contracts';
import { readServiceDomains } from '../../https/model/service-certificates.js';
import type { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import { readDatabaseServices } from './database-service.entity.js';

/** Keeps the attachments of unsent messages from filling the disk that the sites' databases are on. */
const WEBMAIL_QUOTA_BYTES = 10 * 2 ** 30;

/** Adminer has a database user for each site, and webmail has one for its database service. */
export const nameToolLogin = (tool: WebTool, ownerId: string): string => `${tool}_${ownerId.toLowerCase()}`;

/** Agents find what a document has changed by id, so a tool's user or database must not share its owner's. */
export function deriveToolId(kind: 'user' | 'database', ownerId: string): string {
  const digest = createHash('sha256').update(`${kind} ${ownerId}`).digest('hex').toUpperCase();
  // The id keeps the time of the owner's, from which a recovery reads the age of a database.
  return (ownerId.slice(0, TIME_LEN) + digest).slice(0, ownerId.length);
}

export const isToolLogin = (name: string): boolean => /^(adminer|webmail)_0[\da-z]{25}$/i.test(name);

export const deriveToolPassword = (cipher: SecretCipher, login: string): Promise<string> =>
  cipher.derive(`password of ${login}`);

export const readToolDomains = async (tx: EntityManager, tool: WebTool): Promise<readonly string[]> =>
  (await readServiceDomains(tx)).find(({ service }) => service === tool)?.domains ?? [];

/** Returns Roundcube's database while webmail is on. It is on the oldest service, whose id it has in place of a site's. */
export async function readWebmailDatabase(tx: EntityManager): Promise<HostedDatabase | null> {
  const [service] = (await readToolDomains(tx, 'webmail')).length === 0 ? [] : await readDatabaseServices(tx);
  if (service === undefined) return null;
  const { id } = service;
  return {
    id: deriveToolId('database', id),
    siteId: id,
    name: nameToolLogin('webmail', id),
    quotaBytes: WEBMAIL_QUOTA_BYTES,
  };
}
