import type { RootFault, ServedSite } from '#libs/contracts';
import type { SitePort } from '#libs/host';
import { type AccessEntry, listIndexFiles, type WebPlaces } from '#libs/sites';
import type { PartWarning } from '../machine-state/part.js';
import type { Clock } from '../shared/clock.js';

/** The shortest time between two checks of a site, however many visitors get an error. */
const SOONEST_MS = 10_000;
const LATEST_MS = 300_000;
/** A change waits for this many checks. Further ones run in the background. */
const AWAITED_CHECKS = 5;
const HOME_PAGE_STATUS = /"(?:GET|HEAD) \/ HTTP\/[\d.]+" (\d{3}) /;

interface Check {
  readonly fault: RootFault | null;
  readonly atMs: number;
  /** When a check first had this result. */
  readonly sinceMs: number;
}

/**
 * Finds the sites whose document root nginx cannot read. To cost nothing while all is well, it checks a site only when
 * its document root is changed, when its home page is refused, and while it has a fault.
 */
export class DocumentRoots {
  /** Grows whenever a fault appears or ends. */
  revision = 0;
  private sites: ReadonlyMap<string, ServedSite> = new Map();
  private readonly checks = new Map<string, Check>();
  private readonly doubtedIds = new Set<string>();
  private isChecking = false;

  constructor(
    private readonly port: Pick<SitePort, 'findRootFault'>,
    private readonly places: Pick<WebPlaces, 'www'>,
    private readonly clock: Pick<Clock, 'monotonicMs'>,
  ) {}

  /** Names the sites whose files this node can read, and checks those whose document root has changed. */
  async setSites(readable: readonly ServedSite[]): Promise<void> {
    const former = this.sites;
    this.sites = new Map(readable.map((site) => [site.id, site]));
    for (const id of this.checks.keys()) if (!this.sites.has(id)) this.checks.delete(id);
    const changed = readable.filter(
      ({ id, documentRoot }) => former.has(id) && former.get(id)?.documentRoot !== documentRoot,
    );
    for (const { id } of changed) {
      this.checks.delete(id);
      this.doubtedIds.add(id);
    }
    await Promise.all(changed.slice(0, AWAITED_CHECKS).map((site) => this.check(site)));
  }

  /** Doubts the last check of a site if a visitor of its home page has got another result. */
  noteRequests(site: ServedSite, requests: readonly AccessEntry[]): void {
    const status = HOME_PAGE_STATUS.exec(requests.findLast(({ text }) => HOME_PAGE_STATUS.test(text))?.text ?? '')?.[1];
    const isRefused = status === '403' || status === '404';
    if (status !== undefined && isRefused === (this.findFault(site) === undefined)) this.doubtedIds.add(site.id);
  }

  findFault({ id }: ServedSite): RootFault | undefined {
    return this.checks.get(id)?.fault ?? undefined;
  }

  listWarnings(): PartWarning[] {
    return [...this.checks].flatMap(([id, { fault }]): PartWarning[] => {
      const site = this.sites.get(id);
      if (site === undefined || fault === null) return [];
      const problem = fault === 'missing' ? 'does not exist' : 'cannot be read by the web server';
      return [
        {
          message: `The document root ${pathOf(site)} of ${site.user} ${problem}, so its visitors get an error.`,
          selectSettings: ({ sites }) => sites?.served.find((one) => one.id === id)?.documentRoot,
        },
      ];
    });
  }

  /** A check on a store that hangs takes its whole timeout, so nothing waits for these. */
  checkInBackground(): void {
    if (this.isChecking) return;
    this.isChecking = true;
    void this.checkDueSites().finally(() => (this.isChecking = false));
  }

  private async checkDueSites(): Promise<void> {
    for (const id of new Set([...this.doubtedIds, ...this.checks.keys()])) {
      const site = this.sites.get(id);
      if (site === undefined) this.doubtedIds.delete(id);
      else if (this.isDue(id)) await this.check(site);
    }
  }

  /** The longer a fault lasts, the less often it is checked without a visitor. */
  private isDue(id: string): boolean {
    const last = this.checks.get(id);
    if (last === undefined) return this.doubtedIds.has(id);
    const ageMs = this.clock.monotonicMs() - last.atMs;
    if (ageMs < SOONEST_MS) return false;
    if (this.doubtedIds.has(id)) return true;
    if (last.fault === null) this.checks.delete(id);
    return last.fault !== null && ageMs >= Math.min(LATEST_MS, (last.atMs - last.sinceMs) / 10);
  }

  private async check(site: ServedSite): Promise<void> {
    const { id, uid, user, php, requestSettings, usesApache } = site;
    this.doubtedIds.delete(id);
    const indexNames = listIndexFiles(requestSettings, php);
    const root = { uid, home: `${this.places.www}/${user}`, path: pathOf(site), indexNames };
    // A store that does not answer is reported as such.
    const found = await this.port.findRootFault(root).catch(() => null);
    if (this.sites.get(id)?.documentRoot !== site.documentRoot) return;
    // With Apache, the modes alone do not say what visitors get.
    const fault = usesApache === true && found !== 'missing' ? null : found;
    const [last, atMs] = [this.checks.get(id), this.clock.monotonicMs()];
    this.checks.set(id, { fault, atMs, sinceMs: last?.fault === fault ? last.sinceMs : atMs });
    if (fault !== (last?.fault ?? null)) this.revision += 1;
  }
}

const pathOf = ({ documentRoot }: ServedSite): string => (documentRoot === undefined ? 'html' : `html/${documentRoot}`);
