import type { EntityManager } from 'typeorm';
import { type ServedSite, type ServedUploadAccount, UPLOAD_ACCOUNTS_PER_SITE } from '#libs/contracts';
import { keyBlobOf } from '#libs/uploads';
import { readEntities } from '../../platform/database/prepared.js';
import { SiteObjectEntity } from '../model/site-object.entity.js';
import type { SiteEntity } from '../model/site.entity.js';

export interface UploadAccountSpec {
  /** Each in the form `TYPE BASE64 COMMENT`. */
  readonly publicKeys: readonly string[];
  /** The encrypted hash of the password. Null if the account has only keys. */
  readonly password: string | null;
  readonly ftps: boolean;
}

export interface UploadAccount extends SiteObjectEntity {
  spec: UploadAccountSpec;
}

/**
 * SQL for the accounts (`a`) that need a server, with their sites (`s`). Suspended sites count, so that a suspension
 * does not make the virtual service fail.
 */
export const ACCOUNTS_IN_USE = `site_object a JOIN site s ON s.id = a.site_id AND a.kind = 'upload-account' AND s.state <> 'archived'`;

/** Reads the accounts for the entries of these sites in the nodes' documents. Only active sites have any. */
export async function readServedUploadAccounts(
  tx: EntityManager,
  sites: readonly SiteEntity[],
): Promise<Map<string, Pick<ServedSite, 'uploadAccounts'>>> {
  const siteIds = sites.filter(({ state }) => state === 'active').map(({ id }) => id);
  const clause = `WHERE kind = 'upload-account' AND site_id = ANY ($1) ORDER BY id`;
  const accounts = (await readEntities(tx, SiteObjectEntity, clause, [siteIds])) as UploadAccount[];
  return new Map(
    [...Map.groupBy(accounts, ({ siteId }) => siteId)].map(([siteId, own]) => [
      siteId,
      // Undoing deletions can take a site over the limit, and nodes would refuse a document with more accounts.
      { uploadAccounts: own.slice(0, UPLOAD_ACCOUNTS_PER_SITE).map(toServedAccount) },
    ]),
  );
}

const toServedAccount = ({ name, spec: { publicKeys, password, ftps } }: UploadAccount): ServedUploadAccount => ({
  name,
  passwordHash: password,
  publicKeys: publicKeys.map(keyBlobOf),
  ftps,
});
