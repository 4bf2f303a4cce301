import { chown, lstat, mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { z } from 'zod';
import type { KeptStore } from '#libs/contracts';
import { pipeProgram } from '#libs/host';
import { copyQuotaProject, type SiteOnStore, syncStore } from '../extraction/fetch-files.js';
import { RestoreRefused } from '../extraction/snapshot-entries.js';
import { listNames, moveEntry, showBytePath, statEntry, toBytePath, withEntry } from './tree-entries.js';

/** The directory in the root of a store with one directory for each unfinished restore. Only root can enter it. */
export const SWITCHES = '.restores';
/** The directory of the site's mailboxes. It is never replaced, because that would delete newer messages. */
export const MAIL = 'mail';
/**
 * The age at which the directory of a restore counts as abandoned. The manager normally ends every restore, but it can
 * forget one when it is restored from a backup itself.
 */
const ABANDONED_MS = 7 * 86_400_000;

const journal = z.array(z.object({ path: z.string(), isStaged: z.boolean() }));

const remove = (path: string): Promise<void> => pipeProgram({ program: 'rm', args: ['-rf', path] });
const exists = async (tree: string, path: string): Promise<boolean> => (await statEntry(tree, path)) !== null;

/**
 * Exchanges files of a site for staged ones, in such a way that this can be undone from any point. Everything that it
 * needs for that is on the store, so it also works after a power cut, and on the node that takes over.
 */
export class FileSwitch {
  private readonly home: string;
  readonly directory: string;
  private readonly staged: string;
  private readonly former: string;

  constructor(
    private readonly site: SiteOnStore,
    restoreId: string,
  ) {
    this.home = `${site.root}/${site.site}`;
    this.directory = `${site.root}/${SWITCHES}/${restoreId}`;
    this.staged = `${this.directory}/staged`;
    this.former = `${this.directory}/former`;
  }

  /** Creates the empty directory of this restore. */
  async begin(): Promise<void> {
    if ((await this.readJournal()) !== null) throw new Error('The files have been switched already');
    // Fail if the store is no longer mounted, so that nothing is written into its empty mount point.
    await lstat(this.home);
    await remove(this.directory);
    await mkdir(this.directory, { recursive: true, mode: 0o700 });
    await copyQuotaProject(this.site.root, this.site.site, this.directory);
    await writeFile(`${this.directory}/site`, this.site.site);
  }

  /**
   * Moves the fetched copy of the site's directory into the directory of this restore. The copy must be on the same
   * store. Null means that the backup has none of the wanted paths.
   */
  async stage(copy: string | null): Promise<void> {
    await (copy === null ? mkdir(this.staged) : rename(copy, this.staged));
    await syncStore(this.directory);
  }

  /**
   * Replaces `paths` with the staged files, or everything but the mail if `paths` is undefined. The site must be
   * stopped meanwhile.
   */
  async switch(paths: readonly string[] | undefined): Promise<void> {
    await this.putBack();
    if (!(await exists(this.directory, 'staged')))
      throw new RestoreRefused('conflict', 'The fetched files are no longer on the store.', {
        forOwner: 'The fetched files are gone. Start the restore again.',
      });
    const entries: z.infer<typeof journal> = [];
    for (const path of await (paths === undefined ? this.listAll() : this.findTargets(paths)))
      entries.push({ path, isStaged: await exists(this.staged, path) });
    await writeFile(`${this.directory}/journal.new`, JSON.stringify(entries), { flush: true });
    await rename(`${this.directory}/journal.new`, `${this.directory}/journal`);
    await syncStore(this.directory);
    for (const { path, isStaged } of entries) {
      if (await exists(this.home, path)) {
        await this.makeFormerParents(path);
        await moveEntry(this.home, this.former, path);
      }
      if (isStaged) await moveEntry(this.staged, this.home, path);
    }
    await syncStore(this.directory);
  }

  async undo(): Promise<void> {
    await this.putBack();
    await remove(this.directory);
  }

  /** Makes the switch final. Returns whether the former files are now in the site's directory under the name `keptAs`. */
  async finish(keptAs: string | null): Promise<boolean> {
    await this.removeJournal();
    if (keptAs !== null && (await exists(this.directory, 'former')))
      await rename(this.former, `${this.home}/${keptAs}`);
    await remove(this.directory);
    return keptAs !== null && exists(this.home, keptAs);
  }

  private async putBack(): Promise<void> {
    for (const { path, isStaged } of (await this.readJournal()) ?? []) {
      if (isStaged && !(await exists(this.staged, path)) && (await exists(this.home, path)))
        await moveEntry(this.home, this.staged, path);
      if (!(await exists(this.former, path))) continue;
      // The agent may have created an empty `html` or `tmp` directory here while the site's own was moved away.
      if (await exists(this.home, path)) await this.discard(path);
      await moveEntry(this.former, this.home, path);
    }
    await this.removeJournal();
  }

  private discard(path: string): Promise<void> {
    return withEntry(this.home, path, (entry) => rename(entry, `${this.directory}/discarded-${crypto.randomUUID()}`));
  }

  private async listAll(): Promise<string[]> {
    // PHP cannot start a session without `tmp`, so the site keeps one even if the backup has none.
    if ((await exists(this.home, 'tmp')) && !(await exists(this.staged, 'tmp')))
      await this.makeOwn(`${this.staged}/tmp`);
    const names = new Set([...(await listNames(this.home)), ...(await listNames(this.staged))]);
    return [...names].filter((name) => name !== MAIL);
  }

  /** Returns the entries to move for these paths. If a parent of a path no longer exists, that parent is moved. */
  private async findTargets(paths: readonly string[]): Promise<string[]> {
    const targets = new Set<string>();
    for (const path of paths.map(toBytePath)) {
      let target = path;
      for (const parent of listParents(path)) {
        const found = await statEntry(this.home, parent);
        if (found?.isDirectory() === true) continue;
        if (found !== null) {
          const name = showBytePath(parent);
          throw new RestoreRefused(
            'conflict',
            `${name} is no longer a directory, but a file or a link. Restore ${name} itself.`,
          );
        }
        target = parent;
        break;
      }
      targets.add(target);
    }
    return [...targets];
  }

  private async makeFormerParents(path: string): Promise<void> {
    if (!(await exists(this.directory, 'former'))) await this.makeOwn(this.former);
    for (const parent of listParents(path))
      if (!(await exists(this.former, parent))) await withEntry(this.former, parent, (entry) => this.makeOwn(entry));
  }

  private async makeOwn(directory: string | Buffer): Promise<void> {
    await mkdir(directory, 0o700);
    await chown(directory, this.site.uid, this.site.uid);
  }

  private async readJournal(): Promise<z.infer<typeof journal> | null> {
    if (!(await exists(this.directory, 'journal'))) return null;
    return journal.parse(JSON.parse(await readFile(`${this.directory}/journal`, 'utf8')));
  }

  /**
   * Must precede the deletion of the restore's directory. If a crash left the journal in a half-deleted directory, the
   * next attempt would take the missing files for switched ones, and move the site's files away.
   */
  private async removeJournal(): Promise<void> {
    if (!(await exists(this.directory, 'journal'))) return;
    await syncStore(this.directory);
    await rm(`${this.directory}/journal`);
    await syncStore(this.directory);
  }
}

const listParents = (path: string): string[] => [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index));

/**
 * Deletes old staged files, and all files of purged sites. Any other directory with a journal may have the only copy of
 * a site's files, and stays.
 */
export async function removeAbandonedSwitches(
  root: string,
  now: Date,
  { folders, purged = [] }: Pick<KeptStore, 'folders' | 'purged'>,
): Promise<void> {
  for (const name of await readdir(`${root}/${SWITCHES}`).catch(() => [])) {
    const directory = `${root}/${SWITCHES}/${name}`;
    const changedAtMs = (await lstat(directory).catch(() => null))?.mtimeMs ?? Infinity;
    const isAbandoned = now.getTime() - changedAtMs > ABANDONED_MS && !(await exists(directory, 'journal'));
    const owner = await readFile(`${directory}/site`, 'utf8').catch(() => '');
    const isOwner = (site: { readonly name: string }): boolean => site.name === owner;
    // The old copy of a moved site is purged too, although the site may have moved back.
    if (isAbandoned || (purged.some(isOwner) && !folders.some(isOwner))) await remove(directory);
  }
}
