import { lstat, mkdir, rename, stat, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { AccountSurvey, CommandPayload } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import { pipeFiltered } from '#libs/host';
import { CPANEL_MAIL_FILE } from '#libs/mail';
import { withHalfOfFreeSpace } from '../../../shared/free-space.js';
import type { ImportDirectory } from '../../../shared/import-directory.js';
import { detectCompression, openDiskFile } from '../../files/source-files.js';
import { readSettings, type SettingsTexts } from '../reading/account-settings.js';
import { isRealDirectory, listRealDirectory } from '../reading/real-files.js';
import { readAccount, surveyAccount } from '../reading/survey-account.js';
import { removeAll, Staging } from '../staging.js';

/** How tar(1) and its decompressors say that an archive ends too early or is corrupt. */
const DAMAGED = /unexpected (end of file|EOF)|crc error|invalid compressed data|format violated|corrupt|premature end/i;

/** Unpacks a backup, unless this node still has the copy of the same file, and describes the account. */
export async function unpackBackup(
  imports: ImportDirectory,
  order: CommandPayload<'account.unpack'>,
  signal: AbortSignal,
): Promise<AccountSurvey> {
  const [staging, path] = [new Staging(imports, order.importId), await imports.pathOf(order.source)];
  const found = await stat(path);
  // The time of a directory says nothing about the files deeper in it.
  const version = found.isFile() ? `${found.size} ${found.mtime.toISOString()}` : new Date().toISOString();
  const isUnpacked = (await staging.findRecord())?.version === version;
  try {
    if (!isUnpacked) {
      await staging.remove();
      await staging.begin();
      const space = { directory: imports.path, what: order.source, neededBytes: found.size };
      await withHalfOfFreeSpace(space, async (full) => {
        const work = { title: order.source, signal: AbortSignal.any([signal, full]) };
        await (found.isFile()
          ? extract(path, staging.workDirectory, work)
          : linkFiles(path, staging.workDirectory, work));
        await arrangeParts(staging, work);
      });
    }
    return await surveyAccount(staging, await readAccount(staging, order), order, { version, hostKey: null });
  } catch (error) {
    await staging.remove();
    throw error;
  }
}

interface Work {
  /** Names the backup in messages. */
  readonly title: string;
  readonly signal: AbortSignal;
}

/** `into` must be empty. tar(1) then writes nothing outside of it, whatever links the archive has. */
async function extract(archive: string, into: string, { title, signal }: Work): Promise<void> {
  let compression: readonly string[] = [];
  await openDiskFile(archive)(async (input) => void (compression = await detectCompression(title, input)));
  const args = [
    '-x',
    ...compression,
    '-f',
    archive,
    '--force-local',
    '-C',
    into,
    '--no-same-owner',
    '--same-permissions',
  ];
  const errorNoise = /^tar: (Ignoring unknown|.*time stamp).*\n/gm;
  // An archive's own `.` would otherwise open the directory to other users.
  await pipeFiltered({ program: '/usr/bin/tar', args: [...args, '--no-overwrite-dir'], signal, errorNoise }).catch(
    (cause: unknown) => {
      signal.throwIfAborted();
      const isDamaged = DAMAGED.test(messageOf(cause));
      const message = isDamaged
        ? `${title} is truncated or damaged.`
        : `${title} cannot be unpacked: ${messageOf(cause)}`;
      throw new DomainError('invalid-input', message, { hint: 'Make a new backup, or copy it again.', cause });
    },
  );
}

/** The admin's directory stays as it is, and hard links need no space. */
async function linkFiles(directory: string, into: string, { signal }: Work): Promise<void> {
  const args = ['--archive', '--no-target-directory', directory, join(into, 'backup')];
  await pipeFiltered({ program: '/usr/bin/cp', args: ['--link', ...args], signal }).catch(async () => {
    // The directory can be on another file system.
    await removeAll([join(into, 'backup')]);
    await pipeFiltered({ program: '/usr/bin/cp', args, signal });
  });
}

/** Splits the unpacked backup into the parts that different nodes need. */
async function arrangeParts(staging: Staging, work: Work): Promise<void> {
  const [top, files] = [await findTop(staging.workDirectory, work.title), await staging.createPart('files')];
  const names = await listRealDirectory(top);
  for (const name of names) await rename(join(top, name), join(files, name));
  const packedHome = names.find((name) => /^homedir\.tar(\.gz)?$/.test(name));
  if (packedHome !== undefined && (await isRealFile(join(files, packedHome)))) {
    await removeAll([staging.home]);
    await mkdir(staging.home);
    await extract(join(files, packedHome), staging.home, { ...work, title: `${packedHome} in ${work.title}` });
    await removeAll([join(files, packedHome)]);
  }
  if ((await listRealDirectory(staging.home)).length === 0)
    throw new DomainError('invalid-input', `${work.title} has no home directory.`, {
      hint: 'Make a backup without --skiphomedir.',
    });
  const [databases, mail] = [await staging.createPart('databases'), await staging.createPart('mail')];
  await moveDirectory(join(files, 'mysql'), join(databases, 'mysql'));
  // The first bytes of a dump show whether it is compressed.
  for (const name of (await listRealDirectory(join(databases, 'mysql'))).filter((one) => one.endsWith('.sql.gz')))
    await rename(join(databases, 'mysql', name), join(databases, 'mysql', name.slice(0, -'.gz'.length)));
  for (const name of ['mail', 'etc']) await moveDirectory(join(staging.home, name), join(mail, 'homedir', name));
  await writeMailSettings(staging, await readSettings(files));
}

const isRealFile = async (path: string): Promise<boolean> => (await lstat(path)).isFile();

async function moveDirectory(from: string, to: string): Promise<void> {
  await mkdir(dirname(to), { recursive: true });
  if (await isRealDirectory(from)) await rename(from, to);
}

export const writeMailSettings = (staging: Staging, texts: SettingsTexts): Promise<void> =>
  writeTexts(
    staging.pathOf('mail'),
    [...texts].filter(([path]) => CPANEL_MAIL_FILE.test(path)),
  );

export async function writeTexts(
  directory: string,
  texts: Iterable<readonly [path: string, text: string]>,
): Promise<void> {
  for (const [path, text] of texts) {
    await mkdir(dirname(join(directory, path)), { recursive: true });
    await writeFile(join(directory, path), text, { mode: 0o600 });
  }
}

/** The settings are at the top of a backup, or inside a single directory. */
async function findTop(directory: string, title: string, depth = 0): Promise<string> {
  const names = (await listRealDirectory(directory)).filter((name) => !name.startsWith('._'));
  if (names.includes('userdata') && names.some((name) => name.startsWith('homedir'))) return directory;
  const [only = ''] = names;
  if (names.length === 1 && depth < 3) return findTop(join(directory, only), title, depth + 1);
  throw new DomainError(
    'invalid-input',
    `${title} is not the full backup of a cPanel account: it has no directories userdata and homedir.`,
    {
      hint: 'Import other panels by SSH, or their files with "directorate sites import".',
    },
  );
}
