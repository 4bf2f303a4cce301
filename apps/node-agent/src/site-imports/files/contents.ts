import { NameBudget } from './name-budget.js';

/** The number and total size of the files in one part of a source. */
export interface Amount {
  readonly files: number;
  readonly bytes: number;
}

export interface LeftOut extends Amount {
  /** A directory in the source, or a database dump. `a/*` stands for the files directly in `a`. */
  readonly path: string;
}

/**
 * Deeper directories are counted with their ancestor at this depth, so that a source with millions of files needs
 * little memory.
 */
const DEEPEST = 16;
/** The depth for further directories once there are very many. No panel keeps a web root deeper. */
const DEEPEST_OF_MANY = 6;
const DUMP = /\.(sql|mysql|pgsql|dump)(\.(gz|bz2|xz|zst|zip|tgz|tar\.gz))?$/i;
/**
 * Matches the places where people and backup tools leave database dumps, relative to the web root. SQL files elsewhere
 * usually belong to an installer.
 */
const DUMP_PLACE = /^(wp-content\/)?((backups?|dumps?|databases|mysql|dup-installer)\/.*|[^/]+)$/i;

/** Counts the files and bytes in each directory of an import source while its entries are read one by one. */
export class Contents {
  private readonly folders = new Map<string, Amount>();
  /** The sizes of files that are named like database dumps, by path. */
  private readonly sqlFiles = new Map<string, number>();
  private readonly budget = new NameBudget('directories and SQL files');

  /** Counts one entry. `path` is as listed in the source; directories end with a slash and are not counted. */
  see(path: string, bytes: number): void {
    if (path.endsWith('/')) return;
    this.count(path, { files: 1, bytes });
    if (!DUMP.test(path)) return;
    this.budget.spend(path);
    this.sqlFiles.set(namesIn(path).join('/'), bytes);
  }

  /** Removes an archive from the totals, because the entries in it are counted instead. */
  forget(path: string, bytes: number): void {
    this.count(path, { files: -1, bytes: -bytes });
  }

  /** Returns how much an import of this web root would copy. */
  within(root: string): Amount {
    const all = [...this.folders].filter(([folder]) => isWithin(folder, root)).reduce(add, { files: 0, bytes: 0 });
    const dumps = this.dumpsIn(root);
    return { files: all.files - dumps.length, bytes: dumps.reduce((rest, { bytes }) => rest - bytes, all.bytes) };
  }

  /** Lists the database dumps in this web root, which any visitor could download if they were imported. */
  dumpsIn(root: string): LeftOut[] {
    const prefix = root === '' ? '' : `${root}/`;
    return [...this.sqlFiles]
      .filter(([path]) => path.startsWith(prefix) && DUMP_PLACE.test(path.slice(prefix.length)))
      .map(([path, bytes]) => ({ path, files: 1, bytes }));
  }

  /** Lists what is left out, largest first, grouped by the directories that branch off the path to `root`. */
  besides(root: string): LeftOut[] {
    const way = root === '' ? [] : root.split('/');
    const found = new Map<string, Amount>();
    for (const [folder, amount] of this.folders) {
      if (isWithin(folder, root)) continue;
      const names = folder === '' ? [] : folder.split('/');
      const parting = names.findIndex((name, depth) => name !== way[depth]);
      const path = parting < 0 ? [...names, '*'].join('/') : names.slice(0, parting + 1).join('/');
      found.set(path, add(found.get(path) ?? { files: 0, bytes: 0 }, [path, amount]));
    }
    const outside = [...found].map(([path, amount]) => ({ path, ...amount }));
    return [...outside, ...this.dumpsIn(root)].sort((one, other) => other.bytes - one.bytes);
  }

  private count(path: string, amount: Amount): void {
    const names = namesIn(path).slice(0, -1);
    let folder = names.slice(0, DEEPEST).join('/');
    if (this.budget.isHalfSpent && !this.folders.has(folder)) folder = names.slice(0, DEEPEST_OF_MANY).join('/');
    if (!this.folders.has(folder)) this.budget.spend(folder);
    const sum = add(this.folders.get(folder) ?? { files: 0, bytes: 0 }, [folder, amount]);
    if (sum.files === 0) this.folders.delete(folder);
    else this.folders.set(folder, sum);
  }
}

const namesIn = (path: string): string[] => path.split('/').filter((name) => name !== '' && name !== '.');

const isWithin = (folder: string, root: string): boolean =>
  root === '' || folder === root || folder.startsWith(`${root}/`);

const add = (sum: Amount, [, { files, bytes }]: readonly [string, Amount]): Amount => ({
  files: sum.files + files,
  bytes: sum.bytes + bytes,
});
