import { NameBudget } from './name-budget.js';

/**
 * Names that hosting panels give to the web root, best first: cPanel and DirectAdmin, Plesk, InterWorx, ISPConfig, then
 * generic names.
 */
const WEB_DIRECTORIES = ['public_html', 'httpdocs', 'html', 'htdocs', 'web', 'www', 'public'];
/**
 * Directories named `web` or `www` often hold several sites, or a site's whole home. They count as a web root only if
 * they have an index file of their own.
 */
const CONTAINERS = /(^|\/)(web|www)$/;
/**
 * Only hosting panels use these names. A directory that contains one of them is therefore a home directory, even if it
 * has an index file.
 */
const PANEL_DIRECTORIES = ['public_html', 'httpdocs', 'htdocs'];
/** In a full backup, the web root can be several levels down. The search stops at this depth. */
const DEEPEST = 6;
const INDEX = /^(index\.(html?|php)|wp-config\.php)$/i;

/** Finds the web root in an import source while its entries are read one by one. */
export class WebRoot {
  private readonly folders = new Map<string, number>();
  private readonly indexes = new Set<string>();
  /** The directories whose index file is a PHP script. */
  private readonly applications = new Set<string>();
  private readonly budget = new NameBudget('possible web roots');

  /** Records one entry. `path` is as listed in the archive; a directory ends with a slash. */
  see(path: string): void {
    const isFolder = path.endsWith('/');
    const names = path.split('/').filter((name) => name !== '' && name !== '.');
    const last = names.at(-1) ?? '';
    const above = isFolder ? names : names.slice(0, -1);
    if (!isFolder && names.length <= DEEPEST && INDEX.test(last)) {
      this.budget.spend(path);
      this.indexes.add(above.join('/'));
      if (/php$/i.test(last)) this.applications.add(above.join('/'));
    }
    for (const [depth, name] of above.slice(0, DEEPEST).entries()) {
      const rank = WEB_DIRECTORIES.indexOf(name);
      if (rank < 0) continue;
      const folder = above.slice(0, depth + 1).join('/');
      if (!this.folders.has(folder)) this.budget.spend(folder);
      this.folders.set(folder, depth * WEB_DIRECTORIES.length + rank);
    }
  }

  hasIndex(): boolean {
    return this.indexes.size > 0;
  }

  /**
   * Lists the directories that could be the web root; an empty string is the whole archive. If there are several, the
   * user has to choose.
   */
  candidates(): string[] {
    if (this.indexes.has('')) return [...PANEL_DIRECTORIES.filter((name) => this.folders.has(name)), ''];
    const ranked = [...this.folders]
      .filter(([path]) => !CONTAINERS.test(path) || this.indexes.has(path))
      .filter(([path]) => !this.isPartOfApplication(path))
      .sort(([, one], [, other]) => one - other);
    const [best] = ranked;
    if (best !== undefined) {
      return ranked.filter(([, rank]) => rank === best[1]).map(([path]) => path).sort(); // prettier-ignore
    }
    const shallowest = [...this.indexes].reduce((least, path) => Math.min(least, depthOf(path)), Infinity);
    return [...this.indexes].filter((path) => depthOf(path) === shallowest).sort();
  }

  /** Applications and their plugins have directories such as `html` and `public` deep inside. */
  private isPartOfApplication(path: string): boolean {
    const names = path.split('/');
    if (PANEL_DIRECTORIES.includes(names.at(-1) ?? '')) return false;
    return names.slice(0, -2).some((_name, depth) => this.applications.has(names.slice(0, depth + 1).join('/')));
  }
}

const depthOf = (path: string): number => (path === '' ? 0 : path.split('/').length);
