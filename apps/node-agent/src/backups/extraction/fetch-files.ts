import { lstat, mkdir, statfs } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { Readable } from 'node:stream';
import { guardAgainstLinks, pipeProgram, projectsOf, resticFaultOf, setProject, SpawnRunner } from '#libs/host';
import { extractPaths } from './extract-paths.js';
import { withScratchDirectory } from './scratch.js';
import { type MeasuredPaths, RestoreRefused, type SnapshotSource } from './snapshot-entries.js';

/** The share of the store's free space that a restore may use, so that the other sites can still write. */
const USABLE_SHARE = 0.95;
/** Only larger files are searched for holes, because each takes three programs. */
const SPARSE_MEBIBYTES = 16;
const LISTED_LINK_CHARACTERS = 300;

export interface SiteOnStore {
  /** Where the store is mounted on this node, which hosts it. */
  readonly root: string;
  readonly site: string;
  readonly uid: number;
}

export interface FetchedFiles {
  /** A copy of the site's directory with only the fetched paths. The site owns it, but cannot reach it yet. */
  readonly copy: string;
  /** Sentences about files that are not as they were. */
  readonly notes: readonly string[];
}

/** Writes everything on the file system of `path` to its disk. */
export const syncStore = (path: string): Promise<void> => pipeProgram({ program: 'sync', args: ['-f', path] });

/** Calls `use` when all the files are on the store's disk, and then deletes them unless `use` has moved them away. */
export async function fetchFiles<T>(
  source: SnapshotSource,
  { root, site, uid }: SiteOnStore,
  measured: MeasuredPaths & { readonly without?: readonly string[] },
  use: (fetched: FetchedFiles) => Promise<T>,
): Promise<T> {
  const [first, ...others] = measured.found.keys();
  if (first === undefined) throw new Error('There is no path to fetch');
  // This fails if the store is no longer mounted.
  await lstat(`${root}/${site}`);
  return withScratchDirectory(root, async (scratch) => {
    await assertFits(root, measured);
    await copyQuotaProject(root, site, scratch);
    const copy = `${scratch}${root}/${site}`;
    await mkdir(dirname(copy), { recursive: true });
    await extractPaths(source, [first, ...others], scratch, undefined, measured.without).catch(explainFailure);
    await digHoles(copy, `${scratch}/times`);
    const notes = await giveToSite(copy, uid);
    await syncStore(scratch);
    return use({ copy, notes });
  });
}

const lackOfSpace = (detail: string): RestoreRefused =>
  new RestoreRefused(
    'capacity',
    `The store has too little free space for the restored files${detail}. Nothing was changed. Restore fewer files, delete some, or enlarge the store.`,
    {
      forOwner:
        'There is too little free space for the restored files. Nothing was changed. Restore fewer files, delete some, or ask your provider.',
    },
  );

async function assertFits(root: string, { bytes, inodes }: MeasuredPaths): Promise<void> {
  const { bavail, bsize, ffree, files } = await statfs(root);
  if (bytes > bavail * bsize * USABLE_SHARE) throw lackOfSpace(`, which need ${Math.ceil(bytes / 1024 ** 2)} MiB`);
  if (files > 0 && inodes > ffree * USABLE_SHARE) throw lackOfSpace(`, which need ${inodes} inodes`);
}

function explainFailure(error: unknown): never {
  // A restore writes nothing to the destination, so it is the store that is full.
  throw resticFaultOf(error) === 'full' ? lackOfSpace('') : error;
}

/** The kernel moves no file into a directory of another quota project. */
export async function copyQuotaProject(root: string, site: string, directory: string): Promise<void> {
  const runner = new SpawnRunner();
  // Some file systems have no projects.
  const project = (await projectsOf(runner, root, [site]).catch(() => null))?.get(site);
  if (project !== undefined) await setProject(runner, directory, project);
}

/**
 * restic writes a sparse file at its full size, which could take the site over its quota. `timesFile` keeps a file's
 * times meanwhile. A file system that has no holes leaves the file as it is.
 */
async function digHoles(copy: string, timesFile: string): Promise<void> {
  const run = (...command: string[]): string[] => ['-exec', ...command, ';'];
  const dig = ['(', ...run('fallocate', '--dig-holes', '{}'), '-o', '-true', ')'];
  const actions = [...run('touch', '-r', '{}', timesFile), ...dig, ...run('touch', '-r', timesFile, '{}')];
  await pipeProgram({ program: 'find', args: [copy, '-type', 'f', '-size', `+${SPARSE_MEBIBYTES}M`, ...actions] });
}

/** Leaves only what the site could have created itself. chown(2) also clears set-id bits and capabilities. */
async function giveToSite(copy: string, uid: number): Promise<string[]> {
  const [program = '', ...guard] = await guardAgainstLinks([copy]);
  const actions = [
    ['!', '-type', 'f,d,l', '-delete'],
    // restic before 0.16 saves this character in place of each byte that is not UTF-8.
    ['-lname', '*\uFFFD*', '-printf', '%P, ', '-false'],
    ['!', '(', '-uid', `${uid}`, '-gid', `${uid}`, ')', '-exec', 'chown', '-h', `+${uid}:+${uid}`, '{}', '+'],
  ];
  let links = '';
  const output = async (from: Readable): Promise<void> => {
    for await (const chunk of from.setEncoding('utf8') as AsyncIterable<string>)
      if (links.length <= LISTED_LINK_CHARACTERS) links += chunk;
  };
  const expression = actions.flatMap((action) => ['-o', ...action]).slice(1);
  await pipeProgram({ program, args: [...guard, 'find', copy, ...expression], output });
  if (links === '') return [];
  const listed =
    links.length > LISTED_LINK_CHARACTERS ? `${links.slice(0, LISTED_LINK_CHARACTERS)}…` : links.slice(0, -2);
  return [
    `Create these symbolic links again, because restic has changed their targets, which were not UTF-8: ${listed}.`,
  ];
}
