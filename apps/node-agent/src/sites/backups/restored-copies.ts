import type { StoreDirectory } from '#libs/contracts';
import type { StateDirectory } from '../../shared/state-directory.js';
import { lendQuota, type QuotaLoan } from '../../storage/quota-loans.js';
import { formatLocalDay, formatLocalTime } from './local-time.js';
import type { RestoredSite } from './restore-site.js';

/** Raises the site's quota for a while by the size of the copies that a restore has left in its directory. */
export async function lendQuotaForCopies(
  state: StateDirectory,
  { uid, quotaBytes, quotaFiles }: StoreDirectory,
  { folder, replaced }: RestoredSite,
  now: Date,
): Promise<QuotaLoan[]> {
  if (quotaBytes === 0 && quotaFiles === 0) return [];
  const loans: QuotaLoan[] = [];
  for (const path of [folder, replaced]) if (path !== null) loans.push(await lendQuota(state, uid, path, now));
  return loans;
}

/** Describes a restore, with the paths that the files have on the app servers. */
export function describeRestore(
  { site, root, replaces }: { readonly site: string; readonly root: string; readonly replaces: boolean },
  restored: RestoredSite,
  loans: readonly QuotaLoan[],
): string {
  const { at, folder, replaced } = restored;
  const when = formatLocalTime(at);
  const sentences = [
    replaces
      ? `Visitors of ${site} get the pages as of ${when}.`
      : `The files of ${site} as of ${when} are in ${folder}.`,
  ];
  if (replaced !== null) sentences.push(`The previous files are in ${replaced}.`);
  if (replaces && folder !== null) sentences.push(`The other files from that backup are in ${folder}.`);
  if (loans[0] !== undefined) {
    const mebibytes = Math.ceil(loans.reduce((sum, { bytes }) => sum + bytes, 0) / 1024 ** 2);
    const until = formatLocalDay(new Date(loans[0].until));
    sentences.push(`The site's quota is raised by ${mebibytes} MiB until ${until}: delete the extra copy by then.`);
  }
  return sentences.join(' ').replaceAll(`${root}/`, '/srv/www/');
}
