import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import type { HtaccessAnswer, ServedSite } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { FoundHtaccessFiles, SitePort } from '#libs/host';
import type { AccessRules } from '#libs/sites';
import type { Clock } from '../../shared/clock.js';
import { CommandRefused } from '../../shared/command-errors.js';
import type { Log } from '../../shared/log.js';
import { Mutex } from '../../shared/mutex.js';
import type { StateDirectory } from '../../shared/state-directory.js';
import { translateFiles, UNTRANSLATED } from './translate-files.js';

const FILE = 'htaccess.json';
const INTERVAL_MS = 30_000;
/** A site is searched again after this multiple of the time that its search took, if that is longer. */
const SITE_REST_FACTOR = 50;
/** After each repeated search, the node rests for this multiple of its time. */
const NODE_REST_FACTOR = 10;
const LONGEST_REST_MS = 3000;

const rules = z.array(z.object({ pattern: z.string(), isClosed: z.boolean() }));
const sinceRelease04 = rules.default([]);
const siteRules = z.object({
  byHost: rules,
  byRequire: rules,
  byPath: rules,
  ofApplications: sinceRelease04,
  byHandler: sinceRelease04,
  byDiversion: sinceRelease04,
  published: sinceRelease04,
});
const storedRules = z.record(z.string(), siteRules);
const LISTS = siteRules.keyof().options;

interface HtaccessWatchOptions {
  readonly port: Pick<SitePort, 'readHtaccessFiles'>;
  /** Keeps the rules, so that they apply from the first request after a restart. */
  readonly directory: StateDirectory;
  readonly www: string;
  readonly clock: Clock;
  readonly log: Pick<Log, 'warn'>;
}

/** Searches the sites for `.htaccess` files in the background, one site at a time, and keeps what the files deny. */
export class HtaccessWatch {
  /** Grows whenever the rules of a site change. */
  revision = 0;
  private rules = new Map<string, AccessRules>();
  private sites: readonly ServedSite[] = [];
  /** When each site is due, by site id and document root. A site that is not listed is due first. */
  private dueAtMs = new Map<string, number>();
  /** A hash of the files from which the rules were made, by site id. Unchanged files are not translated again. */
  private readonly digests = new Map<string, string>();
  private isSearching = false;
  private readonly writing = new Mutex();

  constructor(private readonly options: HtaccessWatchOptions) {}

  async load(): Promise<void> {
    try {
      this.rules = new Map(
        Object.entries(storedRules.parse(JSON.parse((await this.options.directory.read(FILE)) ?? '{}'))),
      );
    } catch (error) {
      this.options.log.warn('cannot read the stored rules of .htaccess files', { error: messageOf(error) });
    }
  }

  rulesOf(siteId: string): AccessRules | undefined {
    return this.rules.get(siteId);
  }

  /** Forgets the sites that are not `served`, and searches only the `readable` ones from now on. */
  async setSites(served: readonly ServedSite[], readable: readonly ServedSite[]): Promise<void> {
    this.sites = readable;
    const keys = new Set(readable.map(keyOf));
    this.dueAtMs = new Map([...this.dueAtMs].filter(([key]) => keys.has(key)));
    const ids = new Set(served.map(({ id }) => id));
    for (const id of this.digests.keys()) if (!ids.has(id)) this.digests.delete(id);
    const gone = [...this.rules.keys()].filter((id) => !ids.has(id));
    for (const id of gone) this.rules.delete(id);
    if (gone.length > 0) await this.save();
  }

  /** Starts to search the sites that are due, unless a search is running. */
  searchInBackground(): void {
    if (this.isSearching) return;
    this.isSearching = true;
    void this.searchDueSites().finally(() => (this.isSearching = false));
  }

  /** Starts no further search until `setSites` is called again. */
  stop(): void {
    this.sites = [];
  }

  /** Searches one site now, and lists the lines that are not applied. */
  async examine(siteId: string): Promise<HtaccessAnswer> {
    const site = this.sites.find(({ id }) => id === siteId);
    if (site === undefined)
      throw new CommandRefused('conflict', 'This node cannot read the files of the site at the moment');
    return this.applyFiles(site, await this.readFiles(site));
  }

  private async searchDueSites(): Promise<void> {
    const { clock, log } = this.options;
    const startMs = clock.monotonicMs();
    for (let site = this.findDue(startMs); site !== undefined; site = this.findDue(startMs)) {
      const [beganMs, { user }] = [clock.monotonicMs(), site];
      const isFirst = !this.dueAtMs.has(keyOf(site));
      await this.search(site).catch((error: unknown) => {
        if (isFirst) log.warn('cannot read the .htaccess files of a site', { user, error: messageOf(error) });
      });
      const tookMs = clock.monotonicMs() - beganMs;
      this.dueAtMs.set(keyOf(site), clock.monotonicMs() + Math.max(INTERVAL_MS, tookMs * SITE_REST_FACTOR));
      if (!isFirst && tookMs > 0) await clock.sleep(Math.min(tookMs * NODE_REST_FACTOR, LONGEST_REST_MS));
    }
  }

  /** Returns the site that has been due for the longest time. */
  private findDue(nowMs: number): ServedSite | undefined {
    let [found, earliestMs]: [ServedSite | undefined, number] = [undefined, nowMs];
    for (const site of this.sites) {
      const dueAtMs = this.dueAtMs.get(keyOf(site));
      if (dueAtMs === undefined) return site;
      if (dueAtMs <= earliestMs) [found, earliestMs] = [site, dueAtMs];
    }
    return found;
  }

  private async search(site: ServedSite): Promise<void> {
    const found = await this.readFiles(site);
    if (this.digests.get(site.id) !== digestOf(found)) await this.applyFiles(site, found);
  }

  private readFiles({ user, uid, documentRoot = '' }: ServedSite): Promise<FoundHtaccessFiles> {
    const { port, www } = this.options;
    return port.readHtaccessFiles(uid, `${www}/${user}/html/${documentRoot}`);
  }

  private async applyFiles(
    { id, user, usesApache = false }: ServedSite,
    read: FoundHtaccessFiles,
  ): Promise<HtaccessAnswer> {
    const { files, isComplete } = read;
    const { rules: found, noteCount, notes } = await translateFiles(files, usesApache);
    if (found === UNTRANSLATED)
      this.options.log.warn('the .htaccess files of a site are too costly to translate', { user });
    this.digests.set(id, digestOf(read));
    const former = this.rules.get(id);
    const isNew =
      isComplete || found === UNTRANSLATED || former === undefined || isDeepStrictEqual(former, UNTRANSLATED);
    const next = isNew ? found : keepMissing(found, former);
    const wanted = LISTS.some((list) => next[list].length > 0) ? next : undefined;
    if (!isDeepStrictEqual(wanted, former)) {
      if (wanted === undefined) this.rules.delete(id);
      else this.rules.set(id, wanted);
      this.revision += 1;
      await this.save();
    }
    return {
      fileCount: files.filter(({ isPassengerEntry }) => isPassengerEntry !== true).length,
      isComplete,
      noteCount,
      notes,
    };
  }

  private save(): Promise<void> {
    return this.writing.run(() => this.options.directory.write(FILE, JSON.stringify(Object.fromEntries(this.rules))));
  }
}

const keyOf = ({ id, documentRoot = '' }: ServedSite): string => `${id} ${documentRoot}`;

function digestOf({ files, isComplete }: FoundHtaccessFiles): string {
  const hash = createHash('sha256').update(String(isComplete));
  for (const { directory, text } of files) hash.update(`${directory}\0${text.length}\0`).update(text, 'latin1');
  return hash.digest('base64');
}

/** A search that ran out of time must not open a path. For each list, it counts only if it found at least as many rules. */
function keepMissing(found: AccessRules, former: AccessRules): AccessRules {
  const shorter = LISTS.filter((list) => list !== 'published' && found[list].length < former[list].length);
  return { ...found, ...Object.fromEntries(shorter.map((list) => [list, former[list]])) };
}
