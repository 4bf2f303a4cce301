import { type CommandPayload, mailboxAddress } from '#libs/contracts';
import { toAsciiAddress } from '#libs/mail';
import { invalidInput } from '../platform/http/problems/validation.pipe.js';
import type { RestoreSiteBackup, SitePartsChoice } from './site-backup.dto.js';
import type { Holder } from './site-holders.js';
import { toRestoredPaths } from './site-paths.js';

export const RESTORE_BEGINS_WITHIN_MS = 15 * 60_000;

/** Names an extra backup after its time. */
export const nameBackupAt = (at: Date): string => at.toISOString().replace(/\.\d+/, '');

/** What a restore does with the site's files. */
export type FileTerms = Pick<CommandPayload<'backup.restore'>, 'restores' | 'paths' | 'mailboxes'>;

export const isPartial = ({ paths, mailboxes }: FileTerms): boolean => paths !== undefined || mailboxes !== undefined;

/** A request that names paths or mailboxes restores nothing else unless it says so. */
export function readRestoreRequest(
  input: RestoreSiteBackup,
  site: string,
): { choice: SitePartsChoice; terms: FileTerms } {
  const items = {
    ...(input.paths && { paths: toRestoredPaths(input.paths, site) }),
    ...(input.mailboxes && { mailboxes: input.mailboxes.map(toMailboxAddress) }),
  };
  const hasPages = input.paths !== undefined || (input.files ?? !isPartial(items));
  const hasMail = input.mailboxes !== undefined || input.mail === true;
  const databases = input.databases ?? (isPartial(items) ? [] : undefined);
  const withMail = hasPages ? 'pages-and-mail' : 'mail';
  return {
    // The mailboxes are among the site's files.
    choice: { files: hasPages || hasMail, ...(databases && { databases }) },
    terms: { ...items, restores: hasMail ? withMail : 'pages' },
  };
}

function toMailboxAddress(typed: string, index: number): string {
  const address = toAsciiAddress(typed);
  if (mailboxAddress.safeParse(address).success) return address;
  throw invalidInput([{ pointer: `/mailboxes/${index}`, message: 'must be an address, such as info@shop.example' }]);
}

const NAMED_ITEMS = 3;

const nameItems = (items: readonly string[], one: string, many: string): string[] =>
  items.length > NAMED_ITEMS ? [`${items.length} ${many}`] : items.map((item) => `the ${one} ${JSON.stringify(item)}`);

function nameFiles({ restores = 'pages', paths, mailboxes }: FileTerms): string[] {
  const pages = paths === undefined ? ['all files'] : nameItems(paths, 'path', 'paths');
  const mail = mailboxes === undefined ? ['the mail'] : nameItems(mailboxes, 'mailbox', 'mailboxes');
  return [...(restores === 'mail' ? [] : pages), ...(restores === 'pages' ? [] : mail)];
}

export const nameParts = ({ store, databases }: Omit<Holder, 'node'>, terms: FileTerms = {}): string[] => [
  ...(store === null ? [] : nameFiles(terms)),
  ...databases.map(({ name }) => `the database ${name}`),
];
