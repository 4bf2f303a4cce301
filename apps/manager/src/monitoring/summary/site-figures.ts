import type { EntityManager } from 'typeorm';
import type { ServiceCondition } from '../../databases/status/service-conditions.js';
import type { Issued } from '../../https/model/automatic-certificate.js';
import { readThumbprint } from '../../https/model/read-certificates.js';
import { TimeSlice } from '../../platform/common/time-slice.js';
import { preparedRows } from '../../platform/database/prepared.js';
import { statusOfCertificate } from '../../sites/core/certificate.js';
import {
  type BackupTimes,
  readBackupTimes,
  readUnsavedDatabases,
  type UnsavedDatabase,
} from '../../sites/model/backup-times.js';
import type { CertificateCountsView, HealthSummaryView, SiteBackupCountsView } from './summary.dto.js';

export type SiteFigures = Pick<HealthSummaryView, 'certificates' | 'siteBackups'>;
type DatabaseSizes = ReadonlyMap<string, Pick<ServiceCondition, 'sizes'>>;
type Lifetime = Pick<Issued, 'notBeforeMs' | 'expiresAtMs'>;

interface Row {
  readonly id: string;
  readonly createdAt: Date;
  readonly isActive: boolean;
  readonly isAutomatic: boolean;
  readonly certificate: string | null;
  readonly issued: Issued | null;
}

const DAY_MS = 86_400_000;
const EXPIRING_MS = 14 * DAY_MS;
/** Backups are daily, and one of them may take hours. */
const RECENT_BACKUP_MS = 2 * DAY_MS;
const SITES = `SELECT s.id, s.created_at AS "createdAt", s.state = 'active' AS "isActive", s.certificate, c.issued,
    s.automatic_https <> 'disabled' AS "isAutomatic"
  FROM site s LEFT JOIN automatic_certificate c ON c.site_id = s.id WHERE s.state <> 'archived'`;

export async function readSiteFigures(tx: EntityManager, now: Date, services: DatabaseSizes): Promise<SiteFigures> {
  const sites = await preparedRows<Row>(tx, SITES);
  const hasAuthority = (await readThumbprint(tx)) !== null;
  const slice = new TimeSlice();
  const lifetimes: (Lifetime | null)[] = [];
  for (const { certificate, issued, isAutomatic } of sites.filter(({ isActive }) => isActive)) {
    if (certificate !== null) {
      const { notBefore, expiresAt } = statusOfCertificate(certificate);
      lifetimes.push({ notBeforeMs: notBefore.getTime(), expiresAtMs: expiresAt.getTime() });
    } else if (isAutomatic && (hasAuthority || issued !== null)) lifetimes.push(issued);
    if (slice.isOver) await slice.yieldToEventLoop();
  }
  return {
    certificates: countCertificates(lifetimes, now),
    siteBackups: countBackups(
      sites,
      await readBackupTimes(tx),
      now,
      listSitesAtRisk(await readUnsavedDatabases(tx), services),
    ),
  };
}

/** Empty databases are not backed up. One whose size is unknown, because its server is down, may have contents. */
export function listSitesAtRisk(unsaved: readonly UnsavedDatabase[], services: DatabaseSizes): Set<string> {
  const filled = unsaved.filter(({ name, serviceId }) => services.get(serviceId)?.sizes.get(name) !== 0);
  return new Set(filled.map(({ siteId }) => siteId));
}

/** Null stands for a certificate that has not been issued yet. */
export function countCertificates(lifetimes: readonly (Lifetime | null)[], now: Date): CertificateCountsView | null {
  if (lifetimes.length === 0) return null;
  const issued = lifetimes.filter((one) => one !== null);
  const valid = issued.filter(({ expiresAtMs }) => expiresAtMs > now.getTime());
  const expiring = valid.filter(
    ({ notBeforeMs, expiresAtMs }) =>
      expiresAtMs - now.getTime() < Math.min(EXPIRING_MS, (expiresAtMs - notBeforeMs) / 4),
  );
  return {
    total: lifetimes.length,
    valid: valid.length,
    expiring: expiring.length,
    expired: issued.length - valid.length,
  };
}

export function countBackups(
  sites: readonly Pick<Row, 'id' | 'createdAt'>[],
  times: readonly Pick<BackupTimes, 'siteId' | 'part' | 'backedUpAt' | 'hasFailedVerification'>[],
  now: Date,
  idsAtRisk: ReadonlySet<string>,
): SiteBackupCountsView {
  const isRecent = (at: Date | null): boolean => at !== null && now.getTime() - at.getTime() < RECENT_BACKUP_MS;
  const bySite = Map.groupBy(times, ({ siteId }) => siteId);
  const counts: SiteBackupCountsView = { total: sites.length, recent: 0, overdue: 0, damaged: 0, lastAt: null };
  for (const { id, createdAt } of sites) {
    // `idsAtRisk` says whether the databases without a time matter.
    const parts = (bySite.get(id) ?? []).filter(({ part, backedUpAt }) => part === 'files' || backedUpAt !== null);
    if (!idsAtRisk.has(id) && parts.length > 0 && parts.every(({ backedUpAt }) => isRecent(backedUpAt)))
      counts.recent += 1;
    else if (!isRecent(createdAt)) counts.overdue += 1;
    if (parts.some(({ hasFailedVerification }) => hasFailedVerification)) counts.damaged += 1;
    for (const { backedUpAt } of parts)
      if (backedUpAt !== null && (counts.lastAt === null || backedUpAt > counts.lastAt)) counts.lastAt = backedUpAt;
  }
  return counts;
}
