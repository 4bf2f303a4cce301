import type { RestoreStep } from '#libs/contracts';
import { formatLocalDay } from '#libs/storage';
import type { QuotaLoan } from '../../storage/quota-loans.js';
import { fetchFiles, type SiteOnStore } from '../extraction/fetch-files.js';
import { measurePaths, RestoreRefused, type SnapshotSource } from '../extraction/snapshot-entries.js';
import { describeMissingPath, INCOMPLETE } from '../restore-site.js';
import type { Snapshot } from '../snapshots.js';
import { FileSwitch, MAIL } from './file-switch.js';

/** PHP's session files are not restored, because they would log in users who have logged out since the backup. */
const SESSIONS = 'tmp/sess_*';

/** Fetches the files of a restore, and changes nothing in the site. Returns sentences that the user must read. */
export async function stageFiles(
  source: SnapshotSource,
  { at, incomplete = [] }: Snapshot,
  site: SiteOnStore,
  { restoreId, paths, removesMissing }: RestoreStep,
  lendQuota: (path: string, size: Pick<QuotaLoan, 'bytes' | 'files'>) => Promise<unknown>,
): Promise<string[]> {
  const home = `${site.root}/${site.site}`;
  const wanted = paths?.map((path) => `${home}/${path}`) ?? [home];
  const measured = await measurePaths(source, wanted, paths === undefined ? `${home}/${MAIL}` : undefined);
  const missing = paths?.find((path) => !measured.found.has(`${home}/${path}`));
  if (missing !== undefined && removesMissing !== true)
    throw new RestoreRefused('not-found', `The backup of ${formatLocalDay(at)} has no ${describeMissingPath(missing)}`);
  const files = new FileSwitch(site, restoreId);
  await files.begin();
  // The fetched files count against the site's quota. Raise it by their size, so that the running site can still write.
  await lendQuota(files.directory, { bytes: measured.bytes, files: measured.inodes });
  const warnings = incomplete.includes(site.site) ? [INCOMPLETE] : [];
  if (paths !== undefined && measured.found.size === 0) return files.stage(null).then(() => warnings);
  const without = paths === undefined ? [MAIL, SESSIONS].map((pattern) => `${home}/${pattern}`) : [];
  return fetchFiles(source, site, { ...measured, without }, async ({ copy, notes }) => {
    await files.stage(copy);
    return [...warnings, ...notes];
  });
}
