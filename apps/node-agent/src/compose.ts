import { join } from 'node:path';
import { FILES_PATH, IMPORT_PARTS_PATH, STANDBY_DATA_PATH } from '#libs/contracts';
import { isOutdated } from '#libs/host';
import { Agent } from './agent.js';
import { composeExecutor } from './commands/compose-executor.js';
import { Diagnosis } from './commands/diagnosis.js';
import { LeaveCluster } from './commands/leave-cluster.js';
import { LeaveRequest } from './commands/leave-request.js';
import { type AgentContext, type FeatureContext, createContext } from './context.js';
import { composeControl } from './control/compose-control.js';
import { ProgramUpdates } from './daemons/program-updates.js';
import { servicesFeature } from './daemons/services.feature.js';
import { databasesFeature } from './databases/databases.feature.js';
import { dnsFeature } from './dns/dns.feature.js';
import {
  type ReportContext,
  collectReport,
  isClusterAddress,
  listParts,
  listPrograms,
  mergeTables,
} from './feature.js';
import { httpsFeature } from './https/https.feature.js';
import { loadBalancingFeature } from './load-balancing/load-balancing.feature.js';
import { providersFeature } from './load-balancing/providers/providers.feature.js';
import { RECONCILE_INTERVAL_MS } from './machine-state/pace.js';
import { Reconciler } from './machine-state/reconciler.js';
import { mailFeature } from './mail/mail.feature.js';
import { managerWatchdogFeature } from './monitoring/manager-watchdog/manager-watchdog.feature.js';
import { firewallFeature } from './network/firewall/firewall.feature.js';
import { networkFeature } from './network/network.feature.js';
import { overlayFeature } from './network/overlay/overlay.feature.js';
import { composeJoin } from './nodes/join/compose-join.js';
import { composeQueue } from './queue/compose-queue.js';
import type { QueueConnection } from './queue/queue-connection.js';
import { redundancyFeature } from './redundancy/redundancy.feature.js';
import { composeReporter } from './reports/compose-reporter.js';
import { Listeners } from './shared/listeners.js';
import { NodeShutdown } from './shutdown/node-shutdown.js';
import { shutdownStages } from './shutdown/shutdown-stages.js';
import { siteImportsFeature } from './site-imports/site-imports.feature.js';
import { backupsFeature } from './backups/backups.feature.js';
import { cronFeature } from './sites/cron/cron.feature.js';
import { filesFeature } from './sites/files/files.feature.js';
import { siteLogsFeature } from './sites/logs/site-logs.feature.js';
import { phpUpkeepFeature } from './sites/php/php-upkeep.feature.js';
import { pageCacheFeature } from './sites/page-cache/page-cache.feature.js';
import { shellFeature } from './sites/shell/shell.feature.js';
import { sitesFeature } from './sites/sites.feature.js';
import { uploadsFeature } from './sites/uploads/uploads.feature.js';
import { wordpressFeature } from './sites/wordpress/wordpress.feature.js';
import { hostMonitorsFeature } from './sms/host-monitors.feature.js';
import { smsFeature } from './sms/sms.feature.js';
import { storageFeature } from './storage/storage.feature.js';
import { recoveryFeature } from './node-recovery/recovery.feature.js';
import { webToolsFeature } from './web-tools/web-tools.feature.js';

/** The gateway's bundle is next to the agent's, both in the package and in a build. */
const SMS_GATEWAY = join(import.meta.dirname, 'sms-gateway.mjs');

/** Creates the features. One that needs a feature that is created after it gets a function, and calls it only later. */
async function composeFeatures(context: FeatureContext, queue: QueueConnection) {
  const roleAddresses = (): string[] =>
    redundancy.exports.gate.opened().concat(mail.exports.single.address.recorded ?? []);
  const network = networkFeature(context, {
    roleAddresses,
    isClusterAddress: (device, address): boolean => isClusterAddress(features, device, address),
    onAddressLost: () => queue.reconnect('an address of this node was removed'),
  });
  const overlay = overlayFeature(context, {
    isClusterAddress: (device, address): boolean => isClusterAddress(features, device, address),
    onRemoved: () => queue.reconnect('the overlay network was removed'),
  });
  const firewall = firewallFeature(context, queue);
  const loadBalancing = loadBalancingFeature(context, network.exports);
  const storage = storageFeature(context, { backups: () => backups.exports.storeBackups });
  const databases = databasesFeature(context, { backups: () => backups.exports.databaseBackups });
  const backups = backupsFeature(context, storage.exports, databases.exports);
  const mail = mailFeature(context, storage.exports, {
    isRoleAddress: (address): boolean => redundancy.exports.gate.isGuarded(address),
  });
  const sites = await sitesFeature(context, storage.exports);
  const pageCache = pageCacheFeature(context, storage.exports.states, sites.exports);
  const siteLogs = siteLogsFeature(context, sites.exports.documentRoots);
  const shell = shellFeature(context, sites.exports, storage.exports);
  const files = filesFeature(context, sites.exports);
  const siteImports = siteImportsFeature(context, databases.exports.transfers, mail.exports);
  const catalogue = servicesFeature(context, { byRole: (name) => redundancy.exports.identities.wants(name) });
  const redundancy = redundancyFeature(context, {
    ...catalogue.exports,
    storage: storage.exports,
    sites: sites.exports,
    roleDrivers: () => mergeTables(features, 'roleDrivers'),
  });
  const watchdog = managerWatchdogFeature(context, {
    queue,
    lostMajority: () => redundancy.exports.describeLostMajority(),
  });

  /** Every feature of the agent, in the order in which their parts are reconciled. */
  const features = [
    network,
    overlay,
    firewall,
    loadBalancing,
    storage,
    databases,
    // The role of the mail service needs its configuration, and deliveries to a paused site must have ended.
    mail,
    redundancy,
    providersFeature(context, { ...loadBalancing.exports, roleAddresses }),
    // Logins must have stopped before the sites report that nothing writes to a paused site.
    uploadsFeature(context, shell.exports),
    shell,
    files,
    httpsFeature(),
    pageCache,
    sites,
    siteLogs,
    phpUpkeepFeature(context, storage.exports.states, sites.exports),
    cronFeature(context, storage.exports.states, sites.exports),
    backups,
    recoveryFeature(context, storage.exports, databases.exports),
    wordpressFeature(context, sites.exports),
    siteImports,
    webToolsFeature(context, sites.exports),
    smsFeature(context, SMS_GATEWAY),
    dnsFeature(context),
    hostMonitorsFeature(context),
    catalogue,
    watchdog,
  ] as const;

  return {
    features,
    firewall: firewall.exports,
    loadBalancing: loadBalancing.exports,
    storage: storage.exports,
    redundancy: redundancy.exports,
    sites: sites.exports,
    siteLogs: siteLogs.exports,
    pageCache: pageCache.exports,
    siteRuns: shell.exports.runs,
    fileActions: files.exports,
    importParts: siteImports.exports,
    services: catalogue.exports.services,
    watchdog: watchdog.exports,
  };
}

/** Wires up the whole agent without a DI container. */
export async function composeAgent(agentContext: AgentContext): Promise<Agent> {
  const context = await createContext(agentContext, {
    wakeReporter: (): void => reporter.wake(),
    wakeReconciler: (): void => void reconciler.wake(),
  });
  const { identity, renewal, copyCheck, documents, journal, outbox, clock, log, wakeReporter } = context;
  const queue = composeQueue(context, (job) => executor.execute(job));
  const isConnected = (): boolean => queue.status().isConnected;
  const {
    features,
    firewall,
    loadBalancing,
    storage,
    redundancy,
    sites,
    siteLogs,
    siteRuns,
    fileActions,
    importParts,
    pageCache,
    services,
    watchdog,
  } = await composeFeatures(context, queue);

  const reconciler = new Reconciler({
    documents: {
      current: () => redundancy.managerPair.adjust(documents.current()),
      currentOrigin: () => documents.currentOrigin(),
    },
    member: () => {
      const member = identity.member();
      return copyCheck.reason() === null || member?.isLeaving === true ? member : null;
    },
    parts: listParts(features),
    services: (wanted) => services.reconcile(wanted),
    outbox,
    clock,
    log,
    intervalMs: RECONCILE_INTERVAL_MS,
    onRun: (didChange) => {
      if (didChange) wakeReporter();
    },
  });
  const programUpdates = new ProgramUpdates({
    programs: () => listPrograms(features),
    isOutdated,
    clock,
    log,
    onChange: wakeReporter,
  });
  const leaveCluster = new LeaveCluster({ ...context, reconciler, services });
  const leaveRequest = new LeaveRequest({ identity, copyCheck, queue: () => queue, wakeReporter, clock });
  const reporter = await composeReporter(context, {
    features,
    reportFeatures: (reportContext: ReportContext) => collectReport(features, reportContext),
    reconciler,
    programUpdates,
    leaveRequest: () => leaveRequest.current(),
    isConnected,
  });
  const { ipvsTable } = loadBalancing;
  const executor = composeExecutor(context, {
    features,
    featureCommands: mergeTables(features, 'commands'),
    packageSets: mergeTables(features, 'packageSets'),
    reconciler,
    reporter,
    leaveCluster,
    diagnosis: new Diagnosis({ ...context, reconciler, ipvsTable, services, queue: () => queue.status() }),
    restartPhp: sites.restartPhp,
  });

  const { joinServer, page } = composeJoin({
    ...context,
    arrivals: {
      accept: (request, connection, head) => {
        const { url = '' } = request;
        if (url === FILES_PATH) return fileActions.serve(request, connection);
        if (url.startsWith(STANDBY_DATA_PATH)) return redundancy.standbyData.serveRequest(request, connection);
        if (url.startsWith(IMPORT_PARTS_PATH)) return importParts.serve(request, connection);
        return storage.arrivals.accept(request, connection, head);
      },
    },
    confirmTerms: (holderId, terms) => redundancy.confirmTerms(holderId, terms),
    watchdogStatus: () => watchdog.status(),
    siteLogs,
    listRemovedNodeIds: () => documents.current()?.sections?.removedNodes ?? [],
    listPurges: pageCache.listPurges,
    siteRuns,
    requestCertificate: () => renewal.request(),
    onNewMember: async () => {
      await documents.remove();
      await journal.forgetAll();
    },
    isConnected,
  });
  const listeners = new Listeners(log);
  const core = { features, reconciler, programUpdates, leaveCluster, queue, listeners };
  const shutdown = new NodeShutdown(shutdownStages(core), clock, log);
  const control = composeControl(context, { ...core, firewall, services, storage, redundancy, leaveRequest, shutdown });
  return new Agent({ ...context, ...core, executor, reporter, joinServer, page, control });
}
