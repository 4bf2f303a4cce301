import { closeSync, createReadStream, createWriteStream, openSync, writeFileSync } from 'node:fs';
import { chmod, chown, mkdtemp, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import type { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type { CommandPayload } from '#libs/contracts';
import { pipeFiltered } from '#libs/host';
import type { MailSite } from '#libs/mail';
import type { ImportDirectory } from '../../shared/import-directory.js';
import { readLines } from '../../shared/read-lines.js';
import { LISTING_LINE_BYTES, listSource, type SourceFiles } from '../files/source-files.js';
import { MAILDIR } from './cpanel-mailboxes.js';
import type { MaildirStaging, SourceMessage } from './maildir-staging.js';

/** What is imported of a Maildir: its mail directories, its messages, and the lists that belong to them. Indexes are rebuilt. */
const IN_MAILDIR = /^(?:(\.[^/\t]+)\/)?(?:(?:cur|new)\/([^/\t]*)|(dovecot-uidlist|dovecot-keywords|subscriptions))$/;
const INDEXES = ['dovecot.index*', 'dovecot.list.index*'];
/** This turns TOP/homedir/mail/DOMAIN/NAME into DOMAIN/NAME, also where a hard link names it. */
const TO_STAGING = String.raw`--transform=s,^(\./)?([^/]+/)?homedir/mail/,,xS`;
/** The first character of a line in the list of the backup's entries. */
const [REGULAR, OTHER] = ['f', '-'];

interface MaildirEntry extends SourceMessage {
  readonly isList: boolean;
}

function readEntry(path: string): MaildirEntry | null {
  const [directory, , domain, name] = MAILDIR.exec(path) ?? [];
  const match = directory === undefined ? null : IN_MAILDIR.exec(path.slice(directory.length));
  if (match === null) return null;
  const [, folder = '', file = '', list] = match;
  return { address: `${name}@${domain}`, folder, file, identity: '', isList: list !== undefined };
}

/**
 * Adds the messages of a backup that the site's mailboxes have not had yet, so a newer backup can be imported after the
 * MX record has changed. The names of the messages are kept in files, because there can be millions.
 */
export async function importCpanelMessages(
  imports: ImportDirectory,
  { source, addresses }: CommandPayload<'mail.import-cpanel'>,
  site: MailSite,
  staging: MaildirStaging,
  beforeMerge: () => Promise<void>,
): Promise<{ mailboxCount: number; messageCount: number }> {
  const path = await imports.pathOf(source);
  const work = await mkdtemp(`${tmpdir()}/directorate-mail-import-`);
  try {
    const [entries, names] = [`${work}/entries`, `${work}/names`];
    const { files, directories } = await writeEntries(path, new Set(addresses), entries);
    const mailboxCount = directories.length;
    if (mailboxCount === 0) return { mailboxCount, messageCount: 0 };
    const isNeeded = await staging.select(readEntries(entries));
    const extract = (input: Readable, options: readonly string[]): Promise<void> => {
      const args = ['-x', '-f', '-', '-C', staging.directory, '--no-same-owner', '--no-overwrite-dir', TO_STAGING];
      return staging.run('/usr/bin/tar', [...args, ...options], { input });
    };
    if ((await stat(path)).isDirectory()) {
      await pipeline(listWanted(entries, isNeeded), createWriteStream(names));
      const args = ['-c', '-f', '-', '--hard-dereference', '-C', path, '--null', '--no-unquote', '-T', names];
      await pipeFiltered({ program: '/usr/bin/tar', args, output: (from) => extract(from, []) });
    } else {
      await pipeline(listUnwanted(entries, isNeeded, files.memberPrefix), createWriteStream(names));
      await chown(names, site.uid, site.uid);
      await chmod(names, 0o400);
      await chmod(work, 0o711);
      const unwanted = [
        ...INDEXES.map((pattern) => `--exclude=${pattern}`),
        '--anchored',
        '--no-wildcards',
        '-X',
        names,
      ];
      const members = directories.map((directory) => files.memberPrefix + directory);
      await files.openTar((input) => extract(input, [...files.tarOptions, ...unwanted, '--', ...members]));
    }
    await beforeMerge();
    return { mailboxCount, messageCount: await staging.merge() };
  } finally {
    await rm(work, { recursive: true });
  }
}

async function writeEntries(
  path: string,
  wanted: ReadonlySet<string>,
  target: string,
): Promise<{ files: SourceFiles; directories: string[] }> {
  const found = new Set<string>();
  const descriptor = openSync(target, 'w', 0o600);
  try {
    const files = await listSource(path, (entry) => {
      if (!wanted.has(readEntry(entry.path)?.address ?? '')) return;
      found.add(MAILDIR.exec(entry.path)?.[0].slice(0, -1) ?? '');
      writeFileSync(descriptor, `${entry.isRegularFile ? REGULAR : OTHER}${entry.path}\n`);
    });
    return { files, directories: [...found] };
  } finally {
    closeSync(descriptor);
  }
}

async function* readEntries(list: string): AsyncGenerator<MaildirEntry & { path: string; isRegularFile: boolean }> {
  for await (const line of readLines(createReadStream(list), LISTING_LINE_BYTES)) {
    const entry = readEntry(line.slice(1));
    if (entry !== null) yield { ...entry, path: line.slice(1), isRegularFile: line.startsWith(REGULAR) };
  }
}

/** Lists what is to be read from a directory. */
async function* listWanted(list: string, isNeeded: (index: number) => boolean): AsyncGenerator<string> {
  let index = 0;
  for await (const { path, isList, isRegularFile } of readEntries(list))
    if ((isNeeded(index++) || isList) && isRegularFile) yield `./${path}\0`;
}

/** Lists what is to be left out of an archive. tar finds an excluded name at once, but searches wanted ones one by one. */
async function* listUnwanted(
  list: string,
  isNeeded: (index: number) => boolean,
  prefix: string,
): AsyncGenerator<string> {
  let index = 0;
  // Dovecot copies a message by a hard link. In an archive, that link needs its target, which may be imported already.
  for await (const { isRegularFile } of readEntries(list)) if (isNeeded(index++) && !isRegularFile) return;
  index = 0;
  for await (const { path, file } of readEntries(list))
    if (!isNeeded(index++) && file !== '') yield `${prefix}${path}\n`;
}
