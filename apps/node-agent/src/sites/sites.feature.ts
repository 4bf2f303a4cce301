import { Resolver } from 'node:dns';
import { PROXY_PROTOCOL_PORTS } from '#libs/contracts';
import { BackgroundProcesses, type CommandLine } from '#libs/host';
import { createSelfSigned } from '#libs/pki';
import { poolsDirectoryOf, SITES_FOLDER, WEB_CACHE_DIRECTORY, WEB_RUN_DIRECTORY, type WebPlaces } from '#libs/sites';
import { USE_ROOT } from '#libs/storage';
import type { FeatureContext } from '../context.js';
import type { Feature } from '../feature.js';
import type { Storage } from '../storage/compose-storage.js';
import type { StoreStates } from '../storage/store-states.js';
import { SitePortsPart } from './sandbox/site-ports.part.js';
import { SmtpRedirectPart, SUBMITTER_PORT } from './sendmail/smtp-redirect.part.js';
import { listNeedsOfSites, listUsualNeeds } from './site-packages.js';
import { SiteRecords } from './site-records.js';
import { SitesPart } from './sites.part.js';
import { NGINX_TEMPORARY_FILES } from './store-servers.js';
import { WaitingRoom } from './waiting-room.js';
import { WebServers } from './web-servers.js';
import { listPhpExtensions } from './php/php-extensions.js';

const OWN_CERTIFICATE_DAYS = 3650;

/**
 * Serves the cluster's sites on this node. It declares no `programs`, because its part restarts an updated nginx or
 * PHP-FPM while it applies the configuration.
 */
export async function sitesFeature(context: FeatureContext, storage: Pick<Storage, 'states' | 'addMountListener'>) {
  const part = await createSitesPart(context, storage.states);
  storage.addMountListener({
    // A sandbox notices a new mount itself. Ended earlier, it would start again on the old one.
    beforeUnmount: (store, willReturn) => (willReturn ? Promise.resolve() : part.sandboxes.endOn(store)),
  });
  storage.addMountListener(part.storeServers);
  const findNewestPhp = async (): Promise<string | undefined> =>
    [...(await context.host.sites.programs()).phpFpm.keys()].at(-1);
  let stopping: Promise<void> | undefined;
  const stopServersOnce = (): Promise<void> => (stopping ??= part.stopServers());
  return {
    load: () => part.load(),
    shutdown: {
      drain: [{ name: 'drain the sites', run: () => part.drain() }],
      stopServers: [{ name: 'stop nginx and PHP-FPM', run: stopServersOnce }],
    },
    // The ports have to be free before the servers of other features start.
    earlyParts: [
      new SitePortsPart({ ...context, commands: context.host.commands }),
      new SmtpRedirectPart(context.host.commands, context.directory, context.clock),
    ],
    parts: [part],
    commands: { 'htaccess.examine': ({ siteId }) => part.examineHtaccess(siteId) },
    packages: async ({ sites }) => (sites === undefined ? {} : listNeedsOfSites(sites, await findNewestPhp())),
    packageSets: { sites: async () => listUsualNeeds(await findNewestPhp()) },
    report: ({ document }): Partial<ReturnType<SitesPart['report']>> =>
      document?.sections?.sites === undefined ? {} : withPhpExtensions(part.report()),
    exports: {
      cgroupFilesOf: (user: string) => part.cgroupFilesOf(user),
      inSandbox: (user: string, command: CommandLine) => part.sandboxes.wrap(user, command),
      onSessionFiles: (siteId: string, hasFiles: boolean) => part.sandboxes.noteSessionFiles(siteId, hasFiles),
      documentRoots: part.roots,
      places: part.sandboxes.places,
      nginx: { directories: [NGINX_TEMPORARY_FILES, WEB_CACHE_DIRECTORY], listNginxPids: () => part.listNginxPids() },
      hasSandboxes: () => part.sandboxes.isAvailable,
      isServing: () => part.isServing(),
      findSandboxObstacle: () => part.sandboxes.report().unsandboxedBecause,
      restartPhp: () => part.restartPhp(),
      stopServersOnce,
    },
  } satisfies Feature;
}

function withPhpExtensions({ php, ...report }: ReturnType<SitesPart['report']>): ReturnType<SitesPart['report']> {
  if (php === undefined) return report;
  const extensions = Object.fromEntries(php.versions.map((version) => [version, listPhpExtensions(version)]));
  return { ...report, php: { ...php, extensions } };
}

async function createSitesPart(context: FeatureContext, stores: StoreStates): Promise<SitesPart> {
  const { host, directory, machine, clock, log, random } = context;
  const hasIpv6 = (await host.files.read('/proc/net/if_inet6')) !== null;
  const listen = (port: number): string[] => [String(port), ...(hasIpv6 ? [`[::]:${port}`] : [])];
  const places: WebPlaces = {
    state: directory.pathOf('web'),
    run: WEB_RUN_DIRECTORY,
    cache: WEB_CACHE_DIRECTORY,
    www: SITES_FOLDER,
    http: listen(80),
    https: listen(443),
    smtpPort: SUBMITTER_PORT,
    proxyProtocol: { http: listen(PROXY_PROTOCOL_PORTS.http), https: listen(PROXY_PROTOCOL_PORTS.https) },
  };
  return new SitesPart({
    port: host.sites,
    stores,
    places,
    storesFolder: USE_ROOT,
    clock,
    log,
    // Each new resolver reads resolv.conf again.
    listNameServers: () => new Resolver().getServers(),
    waitingRoom: new WaitingRoom(`${places.run}/waiting`, poolsDirectoryOf(places)),
    records: new SiteRecords(directory),
    servers: new WebServers({
      port: host.sites,
      processes: new BackgroundProcesses(),
      clock,
      random,
      bootId: machine.bootId,
      places,
      storesFolder: USE_ROOT,
      onChange: context.onService,
      effects: context.effects,
    }),
    ownCertificate: async () => {
      const own = await createSelfSigned({
        commonName: machine.hostname,
        now: clock.now(),
        days: OWN_CERTIFICATE_DAYS,
      });
      return `${own.certificatePem}\n${own.keyPem}`;
    },
  });
}
