import type { EntityManager } from 'typeorm';
import type { ServedSite } from '#libs/contracts';
import { servedNames } from '#libs/sites';
import { preparedRows } from '../../platform/database/prepared.js';
import { type CertificateRecord, type Issued, USES_AUTOMATIC_HTTPS } from './automatic-certificate.js';
import type { HttpsMode } from '../../sites/model/site.js';

const ENABLED_AUTHORITY = `SELECT FROM certificate_authority WHERE (spec ->> 'enabled')::boolean`;

/** Returns the thumbprint with which nodes answer challenges, or null if no CA is enabled. */
export async function readThumbprint(tx: EntityManager): Promise<string | null> {
  const sql = `SELECT thumbprint FROM acme_account WHERE EXISTS (${ENABLED_AUTHORITY})`;
  return (await preparedRows<{ thumbprint: string }>(tx, sql))[0]?.thumbprint ?? null;
}

export async function readCertificateRecords(
  tx: EntityManager,
  ids: readonly string[],
): Promise<Map<string, CertificateRecord>> {
  const sql = 'SELECT id, issued, progress, due_at AS "dueAt" FROM automatic_certificate WHERE id = ANY ($1)';
  return new Map((await preparedRows<CertificateRecord>(tx, sql, [ids])).map((record) => [record.id, record]));
}

export interface SiteCertificateRecord extends CertificateRecord {
  readonly site: string;
  readonly domains: readonly string[];
}

/** Reads the records of all sites that use automatic HTTPS. */
export const readSiteCertificateRecords = (tx: EntityManager): Promise<SiteCertificateRecord[]> =>
  preparedRows(
    tx,
    `SELECT c.id, c.issued, c.progress, c.due_at AS "dueAt", s.name AS site, s.domains
     FROM automatic_certificate c JOIN site s ON s.id = c.site_id WHERE ${USES_AUTOMATIC_HTTPS} ORDER BY s.name`,
  );

interface ServedRow {
  readonly id: string;
  readonly domains: readonly string[];
  readonly mode: HttpsMode;
  readonly chain: string;
  readonly key: string;
  readonly issued: Issued;
}

/** Reads the automatic certificates for the entries of these sites in the nodes' documents. */
export async function readServedCertificates(
  tx: EntityManager,
  sites: readonly { readonly id: string }[],
): Promise<Map<string, Pick<ServedSite, 'tls'>>> {
  const rows = await preparedRows<ServedRow>(
    tx,
    `SELECT s.id, s.domains, s.automatic_https AS mode, c.chain, c.encrypted_key AS key, c.issued
     FROM automatic_certificate c JOIN site s ON s.id = c.site_id
     WHERE c.site_id = ANY ($1) AND c.chain IS NOT NULL AND ${USES_AUTOMATIC_HTTPS}`,
    [sites.map(({ id }) => id)],
  );
  return new Map(
    rows.map(({ id, domains, mode, chain, key, issued }) => {
      const uncoveredDomains = servedNames(domains).filter((name) => !issued.names.includes(name));
      return [id, { tls: { certificatePem: chain, keyPem: key, redirect: mode === 'redirect', uncoveredDomains } }];
    }),
  );
}
