import { MAIL_QUEUE_OWNER, type StoreDirectory } from '#libs/contracts';
import { formatLocalDay, formatLocalTime } from '#libs/storage';
import type { StateDirectory } from '../shared/state-directory.js';
import { lendQuota, type QuotaLoan } from '../storage/quota-loans.js';
import type { RestoredSite, SiteRestore } from './restore-site.js';

/** Raises the site's quota for a while by the size of the copies that a restore has left in its directory. */
export async function lendQuotaForCopies(
  state: StateDirectory,
  { uid, quotaBytes, quotaFiles }: StoreDirectory,
  { folder, replaced }: Pick<RestoredSite, 'folder' | 'replaced'>,
  now: Date,
): Promise<QuotaLoan[]> {
  if (quotaBytes === 0 && quotaFiles === 0) return [];
  const loans: QuotaLoan[] = [];
  for (const path of [folder, replaced]) if (path !== null) loans.push(await lendQuota(state, uid, path, now));
  return loans;
}

type Described = Pick<SiteRestore, 'site' | 'root' | 'replaces' | 'paths' | 'mailboxes'>;

/** A message has a limited length, and must still have space to say where the replaced files are. */
function listBriefly(names: readonly string[], plural: string): string {
  const list = names.join(', ');
  return list.length > 200 ? `${names.length} ${plural}` : list;
}

function describeFiles({ site, replaces, paths }: Described, { at, folder }: RestoredSite): string[] {
  const when = formatLocalTime(at);
  if (replaces === 'mail') return [];
  if (replaces === 'nothing') return [`The files of ${site} as of ${when} are in ${folder}.`];
  if (site === MAIL_QUEUE_OWNER) return [`The mail queue got the messages that were waiting at ${when}.`];
  if (paths !== undefined) return [`Restored ${listBriefly(paths, 'paths')} as of ${when}.`];
  if (replaces === 'home') return [`${site} has its pages as of ${when}, and the other files that it lacked.`];
  return [`Visitors of ${site} get the pages as of ${when}.`];
}

/** Describes a restore, with the paths that the files have on the app servers. */
export function describeRestore(wanted: Described, restored: RestoredSite, loans: readonly QuotaLoan[]): string {
  const { root, mailboxes } = wanted;
  const { replaced, hasMail, notes } = restored;
  const sentences = [...describeFiles(wanted, restored), ...describeCopies(replaced, loans)];
  if (hasMail) {
    const target = mailboxes === undefined ? 'the mailboxes' : listBriefly(mailboxes, 'mailboxes');
    sentences.push(`Missing messages were returned to ${target}.`);
  }
  return [...sentences, ...notes].join(' ').replaceAll(`${root}/`, '/srv/www/');
}

export function describeCopies(replaced: string | null, loans: readonly QuotaLoan[]): string[] {
  const sentences = replaced === null ? [] : [`The previous files are in ${replaced}.`];
  if (loans[0] === undefined) return sentences;
  const mebibytes = Math.ceil(loans.reduce((sum, { bytes }) => sum + bytes, 0) / 1024 ** 2);
  const until = formatLocalDay(new Date(loans[0].until));
  return [
    ...sentences,
    `The site's quota is raised by ${mebibytes} MiB until ${until}: delete the extra copy by then.`,
  ];
}
