import { isDeepStrictEqual } from 'node:util';
import type { HtaccessAnswer, ServedSite } from '#libs/contracts';
import type { SitePort } from '#libs/host';
import type { WebPlaces } from '#libs/sites';
import { CommandRefused } from '../../shared/command-errors.js';
import { askForWarnings, type CheckerWarnings } from './checker-program.js';
import { examineFiles } from './examine-files.js';

/** Shows the owners of sites what their `.htaccess` files do without Apache. The checkers enforce the files without it. */
export class HtaccessReports {
  /** Grows whenever a warning changes. */
  revision = 0;
  private sites: readonly ServedSite[] = [];
  /** The keys are the names of stores. */
  private readonly warnings = new Map<string, CheckerWarnings>();
  private readonly asking = new Set<string>();

  constructor(
    private readonly port: Pick<SitePort, 'readHtaccessFiles'>,
    private readonly places: Pick<WebPlaces, 'run' | 'www'>,
  ) {}

  /** Names the sites whose files this node can read. */
  setSites(readable: readonly ServedSite[]): void {
    this.sites = readable;
  }

  findWarning({ store, user, usesApache = false }: ServedSite): string | undefined {
    return this.warnings.get(store)?.find((one) => one.user === user && one.usesApache === usesApache)?.text;
  }

  /** A checker whose store hangs does not answer, so nothing waits for the answers. */
  collectWarningsInBackground(): void {
    for (const store of new Set(this.sites.map((site) => site.store))) {
      if (this.asking.has(store)) continue;
      this.asking.add(store);
      void askForWarnings(store, this.places).then((found) => {
        this.asking.delete(store);
        if (found === null || isDeepStrictEqual(found, this.warnings.get(store) ?? [])) return;
        this.warnings.set(store, found);
        this.revision += 1;
      });
    }
  }

  /** Searches one site, and lists the lines that are not applied. */
  async examine(siteId: string): Promise<HtaccessAnswer> {
    const site = this.sites.find(({ id }) => id === siteId);
    if (site === undefined)
      throw new CommandRefused('conflict', 'This node cannot read the files of the site at the moment');
    const { user, uid, documentRoot = '', usesApache = false } = site;
    const { files, isComplete } = await this.port.readHtaccessFiles(
      uid,
      `${this.places.www}/${user}/html/${documentRoot}`,
    );
    const fileCount = files.filter(({ isPassengerEntry }) => isPassengerEntry !== true).length;
    return { fileCount, isComplete, ...(await examineFiles(files, usesApache)) };
  }
}
