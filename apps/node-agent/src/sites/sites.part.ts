import { createHash } from 'node:crypto';
import { rm } from 'node:fs/promises';
import {
  CACHED_PAGES_NOTICE,
  type DocumentSections,
  type MachineReport,
  type MachineState,
  type ServedSite,
  type SitesSection,
  SERVED_SITES_PATH,
  SHUTDOWN_NOTICES,
} from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { Accounts, SitePort } from '#libs/host';
import { listFrontTools, passwordsDirectoryOf, WEB_USER, type WebPlaces } from '#libs/sites';
import type { Failure, MachinePart, PartResult } from '../machine-state/part.js';
import type { Clock } from '../shared/clock.js';
import type { Log } from '../shared/log.js';
import { servesCachedPages } from '../shared/site-states.js';
import { StateDirectory } from '../shared/state-directory.js';
import type { StoreStates } from '../storage/store-states.js';
import { CertificateFiles } from '../https/certificate-files.js';
import { DocumentRoots } from './document-roots.js';
import { freePorts } from './free-ports.js';
import { HealthFile } from './health-file.js';
import { ApacheSecrets } from './htaccess/apache-secrets.js';
import { HtaccessReports } from './htaccess/htaccess-reports.js';
import { ExternalDirectories } from './external-directories.js';
import { OutgoingMail } from './sendmail/outgoing-mail.js';
import { OldCopies } from './old-copies.js';
import { PeerHealth } from './peer-health.js';
import { PhpPools, phpLogDirectoryOf } from './php/php-pools.js';
import { findPhpProgram } from './php/php-versions.js';
import { ResourceLimits } from './php/resource-limits.js';
import { PhpSocketLinks } from './php-socket-links.js';
import { ProcessEndings } from './process-endings.js';
import { ProxyPorts } from './proxy-ports.js';
import { PasswordFiles } from './requests/password-files.js';
import { Sandboxes } from './sandbox/sandboxes.js';
import { explainSiteFailure, explainUnreachedStates, listSiteFailures } from './site-failures.js';
import { planSites, type PlannedStep, type SitePlan } from './site-plan.js';
import type { SiteRecords } from './site-records.js';
import { SiteReports } from './site-reports.js';
import { SiteServing } from './site-serving.js';
import { SiteSteps } from './site-steps.js';
import { flushWrites, refreshStoreCaches } from './store-caches.js';
import { linkStoreNames } from './store-links.js';
import { describeTroubles, type StorageState, StoreTroubles } from './store-troubles.js';
import { waitUntilNoVisitors } from './visitor-drain.js';
import { prepareWebDirectories } from './web-directories.js';
import type { WebServers } from './web-servers.js';
import type { WaitingRoom } from './waiting-room.js';
import { webOfSites } from './web-of-sites.js';
import { endWriters } from './writers.js';

export interface SitesPartOptions {
  readonly port: SitePort;
  readonly servers: WebServers;
  readonly records: SiteRecords;
  readonly stores: StoreStates;
  readonly waitingRoom: Pick<WaitingRoom, 'open' | 'keep'>;
  readonly places: WebPlaces;
  /** The directory in which this node mounts the stores. */
  readonly storesFolder: string;
  /**
   * Creates the fallback certificate for host names that belong to no site. Returns the certificate and key in PEM
   * format.
   */
  readonly ownCertificate: () => Promise<string>;
  /** Returns the DNS servers that are asked about the host names in `.htaccess` files. */
  readonly listNameServers: () => readonly string[];
  readonly clock: Clock;
  readonly log: Pick<Log, 'warn'>;
}

/**
 * The interval between full checks while nothing changes or fails. Whether the servers are running is checked on every
 * run.
 */
const CHECK_MS = 60_000;
const RETRY_MS = 10_000;
/** How long open requests may continue when the node shuts down. */
const LAST_REQUESTS_SECONDS = 30;
const LACK_OF_NGINX = 'nginx is not installed: apt install nginx-light';

interface LastCheck {
  readonly sites: SitesSection;
  readonly storageText: string;
  /** Grows whenever a check in the background has found something new about a site. */
  readonly findingsRevision: number;
  readonly atMs: number;
  readonly failures: readonly Failure[];
}

/**
 * Serves the cluster's sites with nginx and PHP-FPM. It never reads anything behind a site's link, because an
 * unresponsive NFS server would block the agent.
 */
export class SitesPart implements MachinePart {
  readonly id = 'sites';
  readonly name = 'sites';
  readonly sandboxes: Sandboxes;
  readonly roots: DocumentRoots;
  private readonly certificates: CertificateFiles;
  private readonly passwords: PasswordFiles;
  private readonly health: HealthFile;
  private readonly troubles: StoreTroubles;
  private readonly steps: SiteSteps;
  private readonly serving: SiteServing;
  private readonly outside: ExternalDirectories;
  private readonly oldCopies: OldCopies;
  private readonly htaccess: HtaccessReports;
  private readonly apacheSecrets: ApacheSecrets;
  private readonly mail: OutgoingMail;
  private readonly proxyPorts: ProxyPorts;
  private readonly pools: PhpPools;
  private readonly endings: ProcessEndings;
  private readonly limits: ResourceLimits;
  /** Null while this node serves no sites. */
  private phpVersions: string[] | null = null;
  private readonly reports = new SiteReports();
  private listHash: string | undefined;
  private sections: DocumentSections = {};
  private last: LastCheck | null = null;
  /** Why sites lack their states after the last full check, by their ids. Null if that check was aborted. */
  private unreached: ReadonlyMap<string, string> | null = null;
  /** Whether an nginx or the PHP launcher was not running at the end of the last full check. */
  private wasServerMissing = false;
  private preparedAtMs = Number.NEGATIVE_INFINITY;

  constructor(private readonly options: SitesPartOptions) {
    const { port, records, servers, places, clock } = options;
    this.certificates = new CertificateFiles(port, `${places.run}/tls`);
    this.passwords = new PasswordFiles(port, passwordsDirectoryOf(places));
    this.health = new HealthFile(port, `${places.run}/health`);
    const peers = new PeerHealth(Number(places.http[0]?.split(':').at(-1)));
    this.troubles = new StoreTroubles(options.stores, peers, clock);
    this.steps = new SiteSteps(port, records, clock);
    // The hash keeps the groups of two agents on one kernel apart.
    const cgroups = port.cgroups(
      `directorate-sites-${createHash('sha256').update(places.state).digest('hex').slice(0, 8)}`,
    );
    this.limits = new ResourceLimits(cgroups, port, phpLogDirectoryOf(places), clock);
    this.sandboxes = new Sandboxes({ ...options, cgroupFilesOf: (user) => this.cgroupFilesOf(user) });
    this.htaccess = new HtaccessReports(port, places);
    this.roots = new DocumentRoots(port, places, clock);
    this.endings = new ProcessEndings(port, new StateDirectory(places.state), clock);
    this.apacheSecrets = new ApacheSecrets(port, places, options.ownCertificate);
    this.mail = new OutgoingMail(servers, port, places, clock);
    this.pools = new PhpPools(port, places, this.sandboxes);
    const links = new PhpSocketLinks(port, places.run);
    this.serving = new SiteServing(servers, this.pools, links, places, clock, options.listNameServers);
    this.outside = new ExternalDirectories(port, options.storesFolder, options.log);
    this.proxyPorts = new ProxyPorts(port, places);
    this.oldCopies = new OldCopies(options);
  }

  get storeServers(): WebServers['stores'] {
    return this.options.servers.stores;
  }

  async load(): Promise<void> {
    await this.options.records.load();
    await this.options.servers.load();
    // Release 0.4 kept the translated `.htaccess` files there.
    await rm(`${this.options.places.state}/htaccess.json`, { force: true });
  }

  listNginxPids(): Promise<number[]> {
    return this.options.servers.listNginxPids();
  }

  isServing(): Promise<boolean> {
    return this.options.servers.front.isRunning();
  }

  /** Returns the site fields of the node's report. */
  report(): ReturnType<SiteReports['report']> & Pick<MachineReport, 'php'> {
    const [versions, mail] = [this.phpVersions, this.mail.report()];
    return {
      ...this.reports.report(),
      ...(versions === null ? {} : { php: { versions, ...this.limits.report(), ...this.sandboxes.report(), ...mail } }),
    };
  }

  /** The files through which a process joins the site's cgroup. Empty if the site has none. */
  cgroupFilesOf(user: string): readonly string[] {
    return this.limits.cgroupFilesOf(user);
  }

  /** Replaces the PHP of all sites. Running requests finish. */
  restartPhp(): Promise<void> {
    return this.options.servers.freePools();
  }

  /** Lists the lines of a site's `.htaccess` files that are not applied. */
  examineHtaccess(siteId: string): ReturnType<HtaccessReports['examine']> {
    return this.htaccess.examine(siteId);
  }

  /** Fails the health page because the node shuts down, and keeps serving until the directors send no more visitors. */
  async drain(): Promise<void> {
    const { servers, clock } = this.options;
    if (!(await servers.front.isRunning())) return;
    await this.health.failPermanently(SHUTDOWN_NOTICES.appServer);
    await waitUntilNoVisitors(() => servers.accessLogBytes(), clock);
  }

  /** Lets the open requests end, and stops the servers. The next reconciliation would start them again. */
  async stopServers(): Promise<void> {
    await this.options.servers.end(LAST_REQUESTS_SECONDS);
  }

  async reconcile(document: MachineState | null): Promise<PartResult> {
    const sites = document?.sections?.sites;
    if (document === null || sites === undefined) return this.leave();
    const result = await this.reconcileSites(document, sites);
    if (this.unreached !== null) this.reports.observeStates(document.revision, this.unreached);
    this.roots.checkInBackground();
    return { ...result, warnings: this.roots.listWarnings() };
  }

  private async reconcileSites(document: MachineState, sites: SitesSection): Promise<PartResult> {
    const { clock, servers } = this.options;
    await this.limits.sample();
    await this.mail.sample();
    await this.sandboxes.refresh();
    const storage = this.troubles.observe(sites);
    const storageText = [describeTroubles(storage.troubles), ...storage.awaited, storage.wantsVisitors].join(' ');
    const findingsRevision = this.htaccess.revision + this.roots.revision;
    const aim = `${document.epoch} ${document.revision} ${storageText}`;
    const { last } = this;
    const patienceMs = last?.failures.length === 0 && !this.wasServerMissing ? CHECK_MS : RETRY_MS;
    const isSame =
      last?.sites === sites && last.storageText === storageText && last.findingsRevision === findingsRevision;
    if (isSame && clock.monotonicMs() - last.atMs < patienceMs) {
      this.htaccess.collectWarningsInBackground();
      const ended = await servers.watch();
      if (ended.length === 0)
        return { aim, steps: [], failures: [...last.failures, ...(await this.steps.applyPostponed())] };
    }
    this.listHash = document.listHashes?.[SERVED_SITES_PATH];
    this.sections = document.sections ?? {};
    this.unreached = null;
    const steps: string[] = [];
    const failures = await this.applySites(sites, storage, steps).catch((error: unknown): Failure[] => {
      this.reports.observe(sites.served, () => messageOf(error), clock.now(), this.listHash);
      return [{ subject: 'sites', message: messageOf(error) }];
    });
    this.last = { sites, storageText, findingsRevision, atMs: clock.monotonicMs(), failures };
    this.htaccess.collectWarningsInBackground();
    return { aim, steps, failures };
  }

  private async applySites(
    { served, mailRelay }: SitesSection,
    storage: StorageState,
    steps: string[],
  ): Promise<Failure[]> {
    const { port, servers, records, places, clock } = this.options;
    const { troubles, awaited, wantsVisitors } = storage;
    await records.change({});
    const programs = await port.programs();
    if (programs.nginx === null) throw new Error(LACK_OF_NGINX);
    servers.use(programs);
    this.phpVersions = [...programs.phpFpm.keys()];
    const accounts = await port.accounts();
    const group = accounts.groups.get(WEB_USER);
    // To apply a change faster, skip the directories if they were prepared within the last minute.
    const isPrepared =
      this.last?.failures.length === 0 &&
      this.last.sites.served !== served &&
      clock.monotonicMs() - this.preparedAtMs < CHECK_MS;
    if (!isPrepared) {
      await this.prepareDirectories(group);
      this.preparedAtMs = clock.monotonicMs();
    }
    // The health page fails for an awaited store too, so that visitors go to the nodes that reach it.
    const notice = served.some(servesCachedPages) ? `${CACHED_PAGES_NOTICE}\n` : '';
    if (!wantsVisitors) await this.health.write(notice + describeTroubles(troubles));
    await servers.renew();
    if (!(await servers.front.isRunning())) await freePorts(places, port, records, steps);

    await linkStoreNames(port, places, served);
    const plan = await this.plan(served, accounts);
    const reachable = served.filter(({ id, store }) => !plan.faults.has(id) && !troubles.has(store));
    await this.oldCopies.close(served);
    const homeless = await this.outside.ensure(reachable, steps);
    await refreshStoreCaches(
      [...plan.movedTo].filter(([store]) => !troubles.has(store)),
      this.options,
    );
    const faults = new Map([...homeless, ...plan.faults, ...(await this.steps.applyAll(plan.links, steps))]);
    const certificateFaults = await this.certificates.sync(served, group, this.sections.webTools);
    await this.passwords.sync(served, group);
    const readable = reachable.filter(({ id, state }) => state === 'active' && !faults.has(id));
    this.htaccess.setSites(readable);
    await this.roots.setSites(readable);
    if (served.some(({ usesApache }) => usesApache === true)) await this.apacheSecrets.prepare();
    const limitFaults = await this.limits.apply(served);
    const endFormerProcesses = await this.endings.begin(served);
    await this.sandboxes.apply(
      served.filter(({ id }) => !plan.faults.has(id)),
      programs,
      mailRelay !== undefined,
    );
    const { apache } = programs;
    const web = webOfSites(served, {
      apacheOf: ({ id, usesApache }) =>
        usesApache === true && apache !== undefined ? { program: apache, key: this.apacheSecrets.deriveKey(id) } : null,
      faults,
      usesMailRelay: mailRelay !== undefined,
      hasPostfix: programs.hasPostfix,
      mailHostName: mailRelay?.ownHostName,
      phpProgramOf: (site) => findPhpProgram(programs, site),
      sandboxOf: (site) => this.sandboxes.describeForPhp(site),
      hasCertificate: (id) => this.certificates.has(id),
      stateOfStore: (store) => (awaited.has(store) ? 'awaited' : troubles.has(store) ? 'failed' : 'working'),
    });
    const mailFailures = await this.mail.apply(mailRelay, served, programs);
    await this.options.waitingRoom.open(web.waiting, (user) => ({
      uid: accounts.users.get(WEB_USER) ?? 0,
      gid: web.apaches.find((one) => one.user === user)?.uid ?? 0,
    }));
    const { challenges, trustedProxies = [], webTools = {} } = this.sections;
    const tools = listFrontTools(webTools, (name) => this.certificates.has(name));
    const usable = await this.proxyPorts.selectUsable(trustedProxies, await servers.front.isRunning());
    const serving = await this.serving.serve(web, steps, challenges, usable.proxies, tools);
    const { withoutNginx, withoutStoreNginx, withoutPhp } = serving;
    this.wasServerMissing = withoutNginx !== null || withoutPhp !== null || withoutStoreNginx.size > 0;
    // Until nginx has the new configuration, the sites of a store that has returned still answer 503.
    if (wantsVisitors)
      await this.health.write(
        withoutPhp ?? (describeTroubles(withoutStoreNginx) || null),
        describeTroubles(troubles) || undefined,
      );
    await this.options.waitingRoom.keep(web.waiting);
    await this.serving.stopUnusedStoreServers(web);
    if (this.troubles.hasLongTroubleEnded(storage)) await servers.freePools();
    const quiet = served.filter(({ id, state }) => state !== 'active' && !faults.has(id));
    const paused = quiet.filter(({ store, state }) => state === 'paused' && !troubles.has(store));
    const writing = new Map([
      ...(await endFormerProcesses(this.sandboxes.isAvailable)),
      ...(await this.endWriters(quiet, this.usersWithout(served))),
      ...(await flushWrites(paused, this.options)),
    ]);
    this.unreached = explainUnreachedStates(served, serving, writing);
    await this.steps.applyAll(plan.removals.filter(isAboutLinks), steps);
    const ready = served.filter(({ id, store }) => !faults.has(id) && !troubles.has(store));
    this.steps.postpone([
      ...ready.flatMap((site) => this.temporary(site)),
      ...plan.users,
      ...plan.removals.filter((step) => !isAboutLinks(step)),
    ]);
    await servers.keepLogsSmall();

    const ofSites = new Map([...limitFaults, ...web.doubles, ...certificateFaults, ...writing, ...faults]);
    const problems = { serving, troubles, programs, faults: ofSites };
    const explain = (site: ServedSite): string | null => explainSiteFailure(site, problems);
    this.reports.observe(served, explain, clock.now(), this.listHash, (site) => ({
      warning: this.outside.findWarning(site) ?? this.htaccess.findWarning(site),
      rootFault: this.roots.findFault(site),
    }));
    return [
      ...serving.failures,
      ...mailFailures,
      ...usable.failures,
      ...listSiteFailures(served, problems),
      ...(await this.steps.applyPostponed()),
    ];
  }

  private endWriters(sites: readonly ServedSite[], users: readonly number[]): ReturnType<typeof endWriters> {
    const { port, clock } = this.options;
    return endWriters(sites, users, { port, clock, listSocketNames: (site) => this.pools.listSocketNames(site) });
  }

  private async plan(served: readonly ServedSite[], accounts: Accounts): Promise<SitePlan> {
    const { port, places, storesFolder } = this.options;
    const observed = { accounts, links: await port.entries(places.www) };
    return planSites(served, observed, { www: places.www, stores: storesFolder }, this.made());
  }

  /** Returns the users that the agent created, with their uids. */
  private made(): ReadonlyMap<string, number> {
    return new Map(Object.entries(this.options.records.get()?.users ?? {}));
  }

  private usersWithout(served: readonly ServedSite[]): number[] {
    const present = new Set(served.map(({ user }) => user));
    return [...this.made()].filter(([user]) => !present.has(user)).map(([, uid]) => uid);
  }

  private temporary({ id, user, uid, php, state }: ServedSite): PlannedStep[] {
    if (!php || state !== 'active') return [];
    const path = `${this.options.places.www}/${user}/tmp`;
    const reason = "PHP keeps the site's sessions and uploads there";
    return [{ kind: 'make-folder', siteId: id, name: user, uid, path, reason }];
  }

  private async prepareDirectories(group: number | undefined): Promise<void> {
    const { port, places, ownCertificate } = this.options;
    await prepareWebDirectories(port, places, group);
    if ((await port.entries(`${places.run}/tls`)).has('unknown.pem')) return;
    await port.share(this.certificates.pathOf('unknown'), await ownCertificate(), group);
  }

  /** Undoes everything that was set up for sites. If nothing was, it does not touch the node. */
  private async leave(): Promise<PartResult> {
    const { port, servers, records, clock } = this.options;
    const managed = records.get();
    if (managed === null) return { aim: '', steps: [], failures: [] };
    const steps: string[] = ['stop nginx and PHP-FPM'];
    try {
      this.htaccess.setSites([]);
      await this.roots.setSites([]);
      await servers.remove();
      await this.options.waitingRoom.keep([]);
      await this.endWriters([], [...this.made().values()]);
      await this.steps.applyAll((await this.plan([], await port.accounts())).removals, steps);
      await this.certificates.clear();
      await this.passwords.sync([], undefined);
      await this.pools.keep(new Set());
      await this.sandboxes.clear();
      await this.limits.apply([]);
      if (managed.hasEndedNginx) {
        await port.setPackagedNginx(true);
        steps.push('start the packaged nginx service');
      }
      await records.clear();
    } catch (error) {
      return { aim: '', steps, failures: [{ subject: 'sites', message: messageOf(error) }] };
    }
    this.last = null;
    this.phpVersions = null;
    this.steps.postpone([]);
    this.serving.forget();
    this.health.forget();
    this.reports.observe([], () => null, clock.now());
    return { aim: '', steps, failures: [] };
  }
}

const isAboutLinks = ({ kind }: PlannedStep): boolean => kind === 'remove-link';
