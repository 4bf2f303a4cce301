import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import type { HtaccessNote } from '#libs/contracts';
import { embedFile, PREPEND_SCRIPT, readHtaccessFiles, SCAN_PAGES_SCRIPT, SpawnRunner } from '#libs/host';
import { type inheritHtaccess, PRIVATE_FILE } from '#libs/sites';
import { isolateParser } from '../../shared/isolate-parser.js';
import { oneLine } from '../../shared/one-line.js';
import { asSiteUser, type RunAsSite } from '../../shared/site-user.js';
import { examineFiles } from '../../sites/htaccess/examine-files.js';
import type { ChosenPages } from './import-source.js';
import { readTexts } from './source-files.js';

const OPEN_MODES = embedFile(import.meta.url, './open-modes.pl');
const SHOWN_NOTES = 10;
const WARNING_LENGTH = 500;
/** PHP reads no `.user.ini` above the document root, which the owner may move to one of these directories. */
const PUBLIC_DIRECTORIES = ['public', 'web', 'webroot'];
const USUAL_EXPLANATIONS: Readonly<Record<HtaccessNote['effect'], string | null>> = {
  exposed: 'Without Apache, what this line denies is not enforced.',
  closed: 'Without Apache, what this line protects is closed to everybody.',
  ignored: null,
};

export interface PageWarning {
  readonly text: string;
  /** Something stays broken or open until the owner acts. */
  readonly needsAction: boolean;
}

const note = (text: string): PageWarning => ({ text: oneLine(text, WARNING_LENGTH), needsAction: false });
const task = (text: string): PageWarning => ({ ...note(text), needsAction: true });

type ParentFiles = Pick<ChosenPages, 'files' | 'parentFiles'>;

const inherit = isolateParser<typeof inheritHtaccess>('inheritHtaccess', 'the .htaccess files above the web root');

/**
 * Keeps the unpacked pages in `directory` as private as they were on the former host. Returns what the owner has to
 * know. These warnings quote no file, because every viewer can read the log of an operation.
 */
export async function protectPages(
  uid: number,
  directory: string,
  pages: ParentFiles,
  usesApache = false,
): Promise<PageWarning[]> {
  const asUser = asSiteUser(uid);
  return [
    ...(await inheritFromParents(asUser, directory, pages)),
    ...(await scanFiles(asUser, directory)),
    ...(await checkHtaccessFiles(uid, directory, usesApache)).map(note),
  ];
}

/** Lets nginx read the unpacked files, except those that were private by their mode. Returns a warning about those. */
export async function openModes(asUser: RunAsSite, directory: string): Promise<string[]> {
  const names = (await readOutput(asUser, '/usr/bin/perl', ['-e', OPEN_MODES, directory])).split('\0').slice(0, -1);
  const warning = `Visitors get 403 for files that not everybody may read, such as ${names.join(', ')}`;
  return names.length === 0 ? [] : [oneLine(warning, WARNING_LENGTH)];
}

async function inheritFromParents(
  asUser: RunAsSite,
  directory: string,
  { files, parentFiles }: ParentFiles,
): Promise<PageWarning[]> {
  if (parentFiles.length === 0) return [];
  const texts = await readTexts(
    files,
    parentFiles.filter(({ isRegularFile }) => isRegularFile),
  );
  const paths = [...new Set(parentFiles.map(({ path }) => path))].sort((one, other) => one.length - other.length);
  const readOwn = [
    '-L',
    directory,
    '-maxdepth',
    '1',
    '-name',
    '.htaccess',
    '-type',
    'f',
    '-exec',
    'head',
    '-c',
    '1M',
    '{}',
    ';',
  ];
  const own = await readOutput(asUser, '/usr/bin/find', readOwn);
  const { lines, isClosed, hasLostRewrites } = await inherit(
    paths.map((path) => texts.get(path) ?? null),
    own,
  );
  const names = paths.join(', ');
  if (lines.length > 0) {
    const block = [
      '# BEGIN Rules of the parent directories on the former host',
      ...lines,
      '# END Rules of the parent directories',
    ];
    await prepend(asUser, `${directory}/.htaccess`, block);
  }
  if (isClosed)
    return [
      task(
        `The site is closed, because a file that protected it cannot be read. Edit the start of .htaccess, and compare ${names}.`,
      ),
    ];
  return [
    ...(lines.length > 0
      ? [
          note(
            `The access rules of these files applied to the site, and were copied to the start of its .htaccess: ${names}`,
          ),
        ]
      : []),
    ...(hasLostRewrites
      ? [task(`Rewrite rules that deny access were not copied. Check whether the site needs those of ${names}.`)]
      : []),
  ];
}

async function scanFiles(asUser: RunAsSite, directory: string): Promise<PageWarning[]> {
  const found = (await readOutput(asUser, '/usr/bin/perl', ['-e', SCAN_PAGES_SCRIPT, directory, PRIVATE_FILE])).split(
    '\0',
  );
  const namesOf = (kind: string): string =>
    found.flatMap((line) => (line.startsWith(`${kind} `) ? [line.slice(kind.length + 1)] : [])).join(', ');
  const [withheld, short, xml] = [namesOf('private'), namesOf('short'), namesOf('xml')];
  const warnings =
    withheld === ''
      ? []
      : [note(`Visitors get 403 for logs, databases and scripts that cannot run, such as ${withheld}`)];
  if (short === '' && xml === '') return warnings;
  // If the files need both values, an error is better than published code.
  const setting = `short_open_tag = ${short === '' ? 'Off' : 'On'}`;
  const subdirectories = PUBLIC_DIRECTORIES.map((name) => `${directory}/${name}/index.php`);
  const roots = await readOutput(asUser, '/usr/bin/perl', ['-le', 'print for grep { -f } @ARGV', ...subdirectories]);
  for (const index of [`${directory}/index.php`, ...subdirectories.filter((path) => roots.includes(`${path}\n`))])
    await prepend(asUser, index.replace(/index\.php$/, '.user.ini'), [setting]);
  warnings.push(note(`${setting} was added to .user.ini, because of ${short || xml}`));
  if (short !== '' && xml !== '')
    warnings.push(task(`These files then fail until they print their <?xml line with echo: ${xml}`));
  return warnings;
}

async function checkHtaccessFiles(uid: number, directory: string, usesApache: boolean): Promise<string[]> {
  const { files } = await readHtaccessFiles(new SpawnRunner(), uid, directory);
  const { notes, noteCount } = await examineFiles(files, usesApache);
  const warnings = notes.flatMap(({ file, line, effect, explanation = USUAL_EXPLANATIONS[effect] }) =>
    explanation === null ? [] : [`${file}:${line}: ${explanation}`],
  );
  const more = `Lines of .htaccess files that ${usesApache ? 'Apache' : 'nginx'} does not apply: ${noteCount}. The site's .htaccess check lists them ("sites htaccess", or its PHP tab).`;
  return noteCount === 0 ? [] : [...warnings.slice(0, SHOWN_NOTES), more];
}

/** The program must bound its own output. */
async function readOutput(asUser: RunAsSite, program: string, args: readonly string[]): Promise<string> {
  let output = '';
  await asUser(program, args, { output: async (from) => void (output = await text(from)) });
  return output;
}

const prepend = (asUser: RunAsSite, path: string, lines: readonly string[]): Promise<void> =>
  asUser('/usr/bin/perl', ['-e', PREPEND_SCRIPT, path], { input: Readable.from([`${lines.join('\n')}\n`]) });
