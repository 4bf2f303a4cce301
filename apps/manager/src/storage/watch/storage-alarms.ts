import { shownDomain } from '#libs/sites';
import type { ObservedStore } from '#libs/contracts';
import type { NewAlarm } from '../../records/alarms/alarm.js';
import type { SiteEntity } from '../../sites/model/site.entity.js';
import type { SiteCondition } from '../../sites/core/site-status.js';
import type { Forecast } from '../stores/forecast.js';
import type { StoreEntity } from '../model/store.entity.js';
import type { StoreCondition } from '../stores/store-status.js';

/** The usage at which a warning is raised, and at which it becomes an error. */
const STORE_PERCENT = { warning: 85, error: 95 } as const;
const SITE_PERCENT = { warning: 90, error: 99 } as const;
/** Warn this many days before a store is full, which leaves time to buy a disk. */
const SOON_DAYS = 7;
/** Usage fluctuates, so an alarm clears only when usage is this many percentage points below its threshold. */
const EASE_PERCENT = 3;

type Store = Pick<StoreEntity, 'id' | 'name'> & Partial<Pick<StoreEntity, 'kind'>>;
type Site = Pick<SiteEntity, 'id' | 'domains' | 'quotaBytes'>;

const TROUBLED = ['hung', 'stale', 'failed'];

/**
 * Returns an alarm for a failed store or mount. Returns null if all is well, or if the nodes do not report, which has
 * its own alarm.
 */
export function storeTrouble({ id, name }: Store, { state, reason, mounts }: StoreCondition): NewAlarm | null {
  const alarm = { code: 'store-state', subject: { type: 'store', id, name } } as const;
  if (state === 'failed') {
    const hint = 'Check the disk of the node that hosts the store, and run "directorate-agent doctor" there.';
    return { ...alarm, severity: 'error', message: `The store ${name} has failed: ${reason}`, hint };
  }
  const troubled = mounts.filter((mount) => TROUBLED.includes(mount.state));
  const [first] = troubled;
  if (first === undefined) return null;
  // A silent app server says nothing about the store.
  const isAll = troubled.length === mounts.filter((mount) => mount.state !== 'unknown').length;
  const names = troubled.map((mount) => mount.name).join(', ');
  return {
    ...alarm,
    severity: isAll ? 'error' : 'warning',
    message: `${names} cannot use the store ${name}: ${first.reason}`,
    hint: isAll
      ? "Check the node that hosts the store, and the network to it. No node can serve the store's sites."
      : 'Check the network between these nodes and the store. Meanwhile, visitors are sent to the other nodes.',
  };
}

/**
 * Returns a single alarm for all failing sites of a store, so that one dead web server does not raise an alarm for each
 * of a thousand sites.
 */
export function sitesUnserved(
  { id, name }: Store,
  failing: readonly (SiteCondition & Pick<Site, 'domains'>)[],
): NewAlarm | null {
  const worst = failing.find(({ state }) => state === 'down') ?? failing[0];
  if (worst === undefined) return null;
  const others = failing.length === 1 ? '' : `, one of ${failing.length} failing sites on the store ${name},`;
  return {
    code: 'site-state',
    severity: worst.state === 'down' ? 'error' : 'warning',
    subject: { type: 'store', id, name },
    message: `The site ${shownDomain(worst.domains[0] ?? '')}${others} is ${worst.state}. ${worst.reason}`,
    hint: "The site's page shows what each node reports. Check nginx and PHP on the failing nodes.",
  };
}

/** Returns an alarm if the quotas of an external store cannot be set. */
export function quotasUnset({ id, name }: Store, { quotas }: StoreCondition): NewAlarm | null {
  if (quotas?.state !== 'failed') return null;
  return {
    code: 'store-state',
    severity: 'warning',
    subject: { type: 'store', id, name },
    message: `The quotas on the store ${name} cannot be set. ${quotas.reason}`,
    hint: 'Check rpc.rquotad on the NFS server. Meanwhile, the sites are served with the limits that they had.',
  };
}

/** Returns an alarm if a replicated store could not fail over. A copy that is still syncing needs no attention. */
export function replicaBehind({ id, name }: Store, { replica }: StoreCondition): NewAlarm | null {
  if (replica?.state !== 'degraded') return null;
  return {
    code: 'store-replica',
    severity: 'warning',
    subject: { type: 'store', id, name },
    message: `The replica of the store ${name} cannot take over. ${replica.reason}`,
    hint: 'Bring back the node, or the link between the two nodes. The copy then catches up automatically.',
  };
}

export interface Fullness {
  readonly totalBytes: number;
  readonly freeBytes: number;
  readonly forecast: Forecast | null;
  readonly usedInodesPercent?: number | undefined;
}

/** Returns an alarm if a store is nearly full, or will be full soon. */
export function storeFull(
  { id, name, kind }: Store,
  { totalBytes, freeBytes, forecast, usedInodesPercent = 0 }: Fullness,
  isRaised: boolean,
): NewAlarm | null {
  const percent = percentOf(totalBytes - freeBytes, totalBytes);
  const isSoon = forecast !== null && forecast.fullInDays <= SOON_DAYS;
  const severity =
    severityOf(Math.max(percent, usedInodesPercent), STORE_PERCENT, isRaised) ?? (isSoon ? 'warning' : null);
  if (severity === null) return null;
  const outlook = forecast === null ? '' : `, and will be ${forecast.text}`;
  return {
    code: 'store-full',
    severity,
    subject: { type: 'store', id, name },
    message:
      usedInodesPercent > percent
        ? `The store ${name} has ${usedInodesPercent} % of the files that it can hold${outlook}.`
        : `The store ${name} is ${percent} % full${outlook}.`,
    hint:
      kind === 'external'
        ? 'Enlarge it on the external NFS server, or move sites to another store.'
        : `Enlarge it under Nodes → Storage or with "directorate stores update ${name} --size …", or purge archived sites.`,
  };
}

/** Returns an alarm if a site has nearly used up its quota. */
export function siteFull({ id, domains, quotaBytes }: Site, usedBytes: number, isRaised: boolean): NewAlarm | null {
  if (quotaBytes === 0) return null;
  const percent = percentOf(usedBytes, quotaBytes);
  const severity = severityOf(percent, SITE_PERCENT, isRaised);
  if (severity === null) return null;
  const name = shownDomain(domains[0] ?? '');
  return {
    code: 'site-quota',
    severity,
    subject: { type: 'site', id, name },
    message: `The site ${name} has used ${percent} % of its quota.`,
    hint: 'Raise its quota, or delete files, starting with old logs and backups.',
  };
}

/** Returns an alarm if a site has nearly as many files as it may have. */
export function siteOutOfFiles(
  { id, domains, quotaFiles }: Pick<SiteEntity, 'id' | 'domains' | 'quotaFiles'>,
  usedFiles: number,
  isRaised: boolean,
): NewAlarm | null {
  const severity = quotaFiles === 0 ? null : severityOf(percentOf(usedFiles, quotaFiles), SITE_PERCENT, isRaised);
  if (severity === null) return null;
  const name = shownDomain(domains[0] ?? '');
  return {
    code: 'site-quota',
    severity,
    subject: { type: 'site', id, name },
    message: `The site ${name} has used ${percentOf(usedFiles, quotaFiles)} % of its limit of ${quotaFiles} files.`,
    hint: 'Raise its file limit, or delete files, starting with caches and old sessions.',
  };
}

const HOUR_MS = 3600 * 1000;

/** How old the last backup may be. A day can have 25 hours, and the backup of a large store takes many. */
const BACKUP_AGE_HOURS = { done: 26, running: 36, waiting: Infinity };

/** Returns the end of a sentence about a store or a database service whose backup failed or was missed, or null. */
export function describeMissingBackup(backup: ObservedStore['backup'], isRaised: boolean, now: Date): string | null {
  if (backup === undefined) return null;
  const { state, detail, at } = backup;
  const hours = at === null ? 0 : Math.floor((now.getTime() - Date.parse(at)) / HOUR_MS);
  let gap = at === null ? 'has never been backed up' : 'was not backed up completely';
  if (hours >= 48) gap = `has not been backed up for ${Math.floor(hours / 24)} days`;
  if (state === 'failed') return `${gap}: ${detail}`;
  if (hours >= BACKUP_AGE_HOURS[state]) return hours >= 48 ? `${gap}.` : 'has missed its nightly backup.';
  // Keep the alarm raised while another attempt is running.
  return isRaised && state === 'running' ? `${gap}; another attempt is running.` : null;
}

/** Returns an alarm if the backups of a store have stopped. A store without configured backups raises none. */
export function backupMissing(
  { id, name }: Store,
  backup: ObservedStore['backup'],
  isRaised: boolean,
  now: Date,
): NewAlarm | null {
  const missing = describeMissingBackup(backup, isRaised, now);
  if (missing === null) return null;
  return {
    code: 'store-backup',
    severity: 'warning',
    subject: { type: 'store', id, name },
    message: `The store ${name} ${missing}`,
    hint: 'Run "directorate-agent backup" on the node that hosts the store. It makes a backup or shows why it cannot.',
  };
}

/** Returns an alarm if a failover would stop the backups of a replicated store, or already has. */
export function backupOneSided(
  { id, name }: Store,
  { storeNodes = [] }: Pick<StoreCondition, 'storeNodes'>,
  isRaised: boolean,
): NewAlarm | null {
  const [bare, ...more] = storeNodes.filter(({ makesBackups }) => makesBackups === false);
  // Keep the alarm raised when the node that made the backups stops reporting.
  const areWanted = isRaised || storeNodes.some(({ makesBackups }) => makesBackups === true);
  if (bare === undefined || more.length > 0 || !areWanted) return null;
  return {
    code: 'store-backup',
    severity: 'warning',
    subject: { type: 'store', id, name },
    message: `The store ${name} is not backed up while ${bare.name} serves it.`,
    hint: 'Give both nodes the same destination with "directorate backups enable".',
  };
}

const percentOf = (part: number, whole: number): number => (whole <= 0 ? 0 : Math.floor((part / whole) * 100));

function severityOf(
  percent: number,
  limits: { readonly warning: number; readonly error: number },
  isRaised: boolean,
): NewAlarm['severity'] | null {
  if (percent >= limits.error) return 'error';
  return percent >= limits.warning - (isRaised ? EASE_PERCENT : 0) ? 'warning' : null;
}
