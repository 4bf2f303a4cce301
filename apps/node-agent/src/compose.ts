import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ulid } from 'ulid';
import { probe } from '#libs/checks';
import type { AgentConfig } from '#libs/config';
import { DNS_PORT, FTPS_PORT, type ManagerEndpoints, SFTP_PORT, STANDBY_DATA_PATH } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import {
  BackgroundProcesses,
  createProbeTools,
  type Host,
  InstalledUnits,
  LinuxLayout,
  ProcessTree,
  SpawnRunner,
} from '#libs/host';
import { type DesiredNetwork, TUNNEL_MODULES } from '#libs/net';
import { createKeyAndCsr, managerServerName } from '#libs/pki';
import { SITES_FOLDER } from '#libs/sites';
import { NETWORK_CHECK_MS, RECONCILE_INTERVAL_MS } from './machine-state/pace.js';
import { findMissingOfSets, findMissingPackages } from './machine/missing-packages.js';
import { AddressWatch } from './network/address-watch.js';
import { NetworkPorts } from './network/network-ports.js';
import { Segment } from './network/segment.js';
import { NetworkChanges } from './network/settings/network-changes.js';
import { SettingsFiles } from './network/settings/settings-files.js';
import { Agent } from './agent.js';
import { CommandExecutor } from './commands/command-executor.js';
import { CommandJournal } from './commands/command-journal.js';
import { Diagnosis } from './commands/diagnosis.js';
import { commandHandlers, type HandlerParts } from './commands/handlers.js';
import { LeaveCluster } from './commands/leave-cluster.js';
import { LeaveRequest } from './commands/leave-request.js';
import { SystemCommands } from './commands/system-commands.js';
import { runningStatus } from './control/agent-status.js';
import { ControlServer } from './control/control-server.js';
import { composeDatabases } from './databases/compose-databases.js';
import { SiteDumps } from './databases/transfers/site-dumps.js';
import { composeDirector } from './load-balancing/director/compose-director.js';
import { composeFailover } from './load-balancing/failover/compose-failover.js';
import { CertificateRenewal } from './identity/certificate-renewal.js';
import { CopyCheck } from './identity/copy-check.js';
import { readBoard } from './identity/hardware.js';
import { IdentityStore } from './identity/identity.store.js';
import { composeJoin } from './nodes/join/compose-join.js';
import { systemLoad } from './load-balancing/load/load-reader.js';
import { composeMail } from './mail/compose-mail.js';
import { composeManagerWatchdog } from './monitoring/manager-watchdog/compose-manager-watchdog.js';
import { DocumentStore } from './machine-state/document.store.js';
import { Reconciler } from './machine-state/reconciler.js';
import { PresentModules } from './machine/present-modules.js';
import { ownAddresses, readMachineFacts, trackPrivateDevice, trackSegmentDevice } from './machine/machine-facts.js';
import { TrafficMeter } from './machine/traffic-meter.js';
import { readResources } from './machine/resources.js';
import { composeProgramUpdates } from './daemons/compose-program-updates.js';
import { isManagerReady } from './queue/manager-readiness.js';
import { QueueConnection, type QueueConnectionOptions } from './queue/queue-connection.js';
import { NetworkPart } from './network/network.part.js';
import { composeRedundancy, type Redundancy } from './redundancy/compose-redundancy.js';
import { composeManagerPair } from './redundancy/manager-pair/compose-manager-pair.js';
import { EventBuffer } from './reports/event-buffer.js';
import type { NewEvent } from './shared/new-event.js';
import { ReportOutbox } from './reports/report-outbox.js';
import { Reporter } from './reports/reporter.js';
import { ServiceCatalogue } from './daemons/service-catalogue.js';
import { ServiceRecords } from './daemons/service-records.js';
import { ServiceSupervisor, type ServiceStatus } from './daemons/service-supervisor.js';
import { UnitServices } from './daemons/unit-services.js';
import { WordpressInstaller } from './sites/wordpress/wordpress-installer.js';
import { HostMonitorsPart } from './sms/host-monitors.part.js';
import { composeBackups } from './storage/backup/compose-backups.js';
import { composeStorage } from './storage/compose-storage.js';
import type { Clock } from './shared/clock.js';
import { Listeners } from './shared/listeners.js';
import type { Log } from './shared/log.js';
import { StateDirectory } from './shared/state-directory.js';
import { NodeShutdown } from './shutdown/node-shutdown.js';
import { shutdownStages } from './shutdown/shutdown-stages.js';
import { ChallengeListener } from './https/challenge-listener.js';
import { composeSites } from './sites/compose-sites.js';
import { composeCron } from './compose-cron.js';
import { SmsPart } from './sms/sms.part.js';
import { ImportDirectory } from './site-imports/files/import-directory.js';
import { SiteImports } from './site-imports/files/site-imports.js';
import { SiteLogs } from './sites/logs/site-logs.js';
import { StatisticsCollector } from './load-balancing/statistics/statistics-collector.js';
import { DnsPart } from './dns/dns.part.js';
import { UploadsPart } from './sites/uploads/uploads.part.js';
import { AGENT_VERSION } from './version.js';

/** The dependencies that differ between a real agent and an agent in a test. */
export interface AgentContext {
  readonly config: AgentConfig;
  readonly host: Host;
  readonly clock: Clock;
  readonly log: Log;
  readonly random: () => number;
}

/**
 * BullMQ is slow to load, so it is imported only when there is a manager to connect to, after the node's state is
 * applied.
 */
const openSession =
  (copyCheck: CopyCheck): QueueConnectionOptions['open'] =>
  async (access, onJob, onFault) => {
    const { RedisSession } = await import('./queue/redis-session.js');
    return RedisSession.open(access, copyCheck.reason() === null ? onJob : null, onFault);
  };

function waysToManager(endpoints: ManagerEndpoints | undefined, agentPort: number): DesiredNetwork['manager'] {
  if (endpoints === undefined) return undefined;
  const { addresses, redisPort, apiPort } = endpoints;
  const ports = [redisPort, apiPort];
  return { agentPort, endpoints: addresses.flatMap((address) => ports.map((port) => ({ address, port }))) };
}

/** Wires up the whole agent without a DI container. This is the only place that knows all its parts. */
export async function composeAgent({ config, host, clock, log, random }: AgentContext): Promise<Agent> {
  const machine = await readMachineFacts();
  const directory = new StateDirectory(config.stateDir);
  const identity = new IdentityStore(directory, ulid);
  const renewal = new CertificateRenewal({
    makeKeyAndCsr: (machineId) => createKeyAndCsr({ machineId }),
    identity,
    clock,
    log,
  });
  const copyCheck = new CopyCheck({
    directory,
    network: host.network,
    ownAddresses,
    board: readBoard,
    clock,
    log,
    isMember: () => identity.member() !== null,
  });
  const documents = new DocumentStore(directory, log);
  const journal = new CommandJournal(directory);
  const events = new EventBuffer(directory, (error) =>
    log.error('cannot read or write the event file', { error: String(error) }),
  );
  const outbox = new ReportOutbox({ journal, events, clock, log });

  const device = trackSegmentDevice(config.device, config.addresses);
  const segment = new Segment({ network: host.network, device });
  const networkPart = new NetworkPart({
    network: host.network,
    folder: directory,
    device,
    privateDevice: trackPrivateDevice(() => documents.current()?.privateIp),
    manager: () => waysToManager(identity.member()?.endpoints, config.port),
    clock,
    checkIntervalMs: NETWORK_CHECK_MS,
  });
  const addressWatch = new AddressWatch({
    probeNeighbour: (address, at) => host.network.probeNeighbour(address, at),
    document: () => documents.current(),
    roleAddresses: () => redundancy.gate.opened(),
    ownAddresses,
    clock,
    log,
    onChange: () => reporter.wake(),
  });
  const networkChanges: NetworkChanges = new NetworkChanges({
    files: new SettingsFiles(new StateDirectory(directory.pathOf('network')), new BackgroundProcesses()),
    layout: new LinuxLayout(host.commands),
    network: host.network,
    bootId: machine.bootId,
    configuredDevice: config.device,
    document: () => documents.current(),
    ownAddresses,
    isClusterAddress: (at, address) =>
      networkPart.isManaged(at, address) || failover.watch.isShared(address) || redundancy.gate.isGuarded(address),
    isCopy: () => copyCheck.reason() !== null,
    clock,
    log,
    outbox,
    onChange: () => reporter.wake(),
    onAddressLost: () => queue.reconnect('an address of this node was removed'),
  });
  const tools = createProbeTools(host.commands);
  const probeOnce: HandlerParts['probe'] = (check, target) => probe(check, target, tools);
  const director = composeDirector({
    probe: probeOnce,
    host,
    folder: directory,
    bootId: machine.bootId,
    documents,
    clock,
    log,
    random,
    device,
    member: () => identity.member(),
    ownAddresses,
    isNetworkReady: () => networkPart.isSettled(),
    emitEvent: (event) => outbox.event(event),
    wakeReconciler: () => void reconciler.wake(),
    wakeReporter: () => reporter.wake(),
  });
  const backup =
    config.backup &&
    composeBackups(config.backup, {
      folder: directory,
      document: () => documents.current(),
      clock,
      log,
      onChange: () => reporter.wake(),
      onPassword: (message) =>
        outbox.event({ event: 'service-changed', severity: 'warning', subject: 'backups', message, steps: [] }),
    });
  const storage = composeStorage({
    host,
    folder: directory,
    clock,
    log,
    backup,
    member: () => identity.member(),
    document: () => documents.current(),
    tell: (event) => outbox.event(event),
    wakeReporter: () => reporter.wake(),
    wakeReconciler: () => void reconciler.wake(),
  });
  const reportServiceChange = (status: ServiceStatus, former: ServiceStatus['state'] | null): void => {
    if (former !== null) outbox.event(serviceEvent(status, former));
    reporter.wake();
  };
  const failover = composeFailover({
    host,
    dialer: tools.dialer,
    folder: directory,
    bootId: machine.bootId,
    documents,
    device,
    ownAddresses,
    clock,
    log,
    random,
    outbox,
    onService: reportServiceChange,
    onMove: () => void reconciler.wake(),
    onChange: () => reporter.wake(),
  });
  const databases = composeDatabases({
    config,
    backup,
    commands: host.commands,
    bootId: machine.bootId,
    clock,
    log,
    random,
    onService: reportServiceChange,
    onChange: () => reporter.wake(),
  });
  const sites = await composeSites({
    host,
    folder: directory,
    machine,
    stores: storage.states,
    clock,
    log,
    random,
    onChange: reportServiceChange,
  });
  const cron = composeCron({
    cgroupFilesOf: (user) => sites.cgroupFilesOf(user),
    directory,
    member: () => (copyCheck.reason() === null ? identity.member() : null),
    document: () => documents.current(),
    stores: storage.states,
    outbox,
    clock,
    log,
  });
  const siteLogs = new SiteLogs({
    directory: directory.pathOf('web/log'),
    sites: () => documents.current()?.sections?.sites?.served,
    clock,
    log,
  });
  const hostMonitors = new HostMonitorsPart({ probe: probeOnce, clock, random, onChange: () => reporter.wake() });
  const sms = new SmsPart({
    directory: new StateDirectory(directory.pathOf('sms')),
    // The gateway's bundle is next to the agent's, both in the package and in a build.
    program: join(import.meta.dirname, 'sms-gateway.mjs'),
    member: () => identity.member(),
    processes: new BackgroundProcesses(),
    clock,
    random,
    bootId: machine.bootId,
    onChange: reportServiceChange,
  });
  const dns = new DnsPart({
    state: directory.pathOf('dns'),
    directory: '/var/lib/directorate-dns',
    addresses: existsSync('/proc/net/if_inet6') ? ['0.0.0.0', '::'] : ['0.0.0.0'],
    port: DNS_PORT,
    host: host.sites,
    runner: new SpawnRunner(),
    processes: new BackgroundProcesses(),
    clock,
    random,
    bootId: machine.bootId,
    onChange: reportServiceChange,
  });
  const mail = composeMail({
    host,
    state: directory.pathOf('mail'),
    importsDir: config.importsDir,
    stores: storage.states,
    clock,
    log,
    random,
    bootId: machine.bootId,
    onChange: reportServiceChange,
  });
  const uploads = new UploadsPart({
    state: directory.pathOf('uploads'),
    run: '/run/directorate-uploads',
    stores: '/srv/stores',
    usr: '/usr',
    ports: { sftp: SFTP_PORT, ftps: FTPS_PORT },
    host: host.sites,
    processes: new BackgroundProcesses(),
    clock,
    log,
    random,
    bootId: machine.bootId,
    onChange: reportServiceChange,
  });
  const serviceRecords = new ServiceRecords(directory, machine.bootId);
  const catalogue = new ServiceCatalogue(config.servicesDir, directory.path);
  const services = new ServiceSupervisor({
    catalogue,
    records: serviceRecords,
    units: new UnitServices(new InstalledUnits(host.commands), serviceRecords),
    processes: new BackgroundProcesses(),
    findTree: (process) => ProcessTree.find(process),
    clock,
    random,
    stateDir: config.stateDir,
    unitPrefix: 'service-',
    byRole: (name) => redundancy.identities.wants(name),
    onChange: reportServiceChange,
  });
  const lostMajority = (): string | null => redundancy.describeLostMajority();
  const managerPair = composeManagerPair({ config, clock, log, lostMajority, member: () => identity.member() });
  const redundancy: Redundancy = composeRedundancy({
    host,
    dialer: tools.dialer,
    probe: probeOnce,
    folder: directory,
    bootId: machine.bootId,
    services,
    managerPair,
    device,
    ownAddresses,
    clock,
    log,
    random,
    catalogue,
    document: () => documents.current(),
    watchdogPath: config.watchdogPath,
    storeDriver: storage.driver,
    storeStates: storage.states,
    databaseDriver: databases.part.driver,
    mailDriver: mail.part.driver,
    member: () => identity.member(),
    onService: reportServiceChange,
    onChange: () => reporter.wake(),
  });
  const reconciler: Reconciler = new Reconciler({
    documents: {
      current: () => managerPair.adjust(documents.current()),
      currentOrigin: () => documents.currentOrigin(),
    },
    member: () => {
      const member = identity.member();
      return copyCheck.reason() === null || member?.isLeaving === true ? member : null;
    },
    parts: [
      failover.part.ending(),
      ...director.before,
      networkPart,
      ...director.after,
      failover.part,
      ...storage.parts,
      databases.part,
      // The role of the mail service needs its configuration, and deliveries to a paused site must have ended.
      mail.part,
      ...redundancy.parts,
      // Logins must have stopped before the sites report that nothing writes to a paused site.
      uploads,
      new ChallengeListener(),
      sites,
      sms,
      dns,
      hostMonitors,
    ],
    services: (wanted) => services.reconcile(wanted),
    outbox,
    clock,
    log,
    intervalMs: RECONCILE_INTERVAL_MS,
    onRun: (didChange) => {
      if (didChange) reporter.wake();
    },
  });
  const programUpdates = composeProgramUpdates({
    parts: [failover.part, redundancy, databases.part, sms, uploads, dns, mail.part],
    services,
    clock,
    log,
    onChange: () => reporter.wake(),
  });
  const shutdown = new NodeShutdown(
    shutdownStages({ sites, sms, dns, failover: failover.watch, redundancy, storage, reconciler, programUpdates }),
    clock,
    log,
  );

  const leaveCluster = new LeaveCluster({
    identity,
    documents,
    journal,
    reconciler,
    services,
    outbox,
    clock,
    log,
    isCopy: () => copyCheck.reason() !== null,
  });
  const diagnosis = new Diagnosis({
    host,
    machine,
    identity,
    documents,
    reconciler,
    director: director.table,
    services,
    queue: () => queue.status(),
    clock,
  });
  const listAddressed = (): Set<string> =>
    new Set(ownAddresses().flatMap(({ device: name }) => (name === 'lo' ? [] : name)));
  const [links, ports] = [new TrafficMeter(clock, listAddressed), new NetworkPorts(listAddressed)];
  const findMissing = (): Promise<string[]> => findMissingPackages(documents.current()?.sections, host.sites);
  const reporter: Reporter = new Reporter({
    machine,
    identity,
    certificate: () => renewal.reportSection(),
    copyCheck,
    addressWatch,
    documents,
    reconciler,
    director,
    failover: failover.watch,
    redundancy,
    network: networkPart,
    networkChanges,
    storage,
    databases,
    services,
    sites,
    uploads,
    dns,
    mail: mail.part,
    hostMonitors,
    programUpdates,
    load: systemLoad(config.queueFile, clock),
    resources: async () => ({
      ...(await readResources(config.stateDir)),
      links: [...(await links.read())],
      ports: await ports.read(),
    }),
    tunnels: new PresentModules(host.modules, clock, TUNNEL_MODULES),
    ipvs: new PresentModules(host.modules, clock, ['ip_vs']),
    findMissingPackages: findMissing,
    abilities: await host.system.abilities(),
    outbox,
    leaveRequest: () => leaveRequest.current(),
    isConnected: () => queue.status().isConnected,
    clock,
    log,
  });
  const leaveRequest = new LeaveRequest({
    identity,
    copyCheck,
    queue: () => queue,
    wakeReporter: () => reporter.wake(),
  });
  const statistics = new StatisticsCollector({
    services: () => documents.current()?.director?.virtualServices ?? null,
    statistics: () => director.table.statistics(),
    onReady: () => outbox.pump(),
    clock,
    log,
  });
  outbox.offerStatistics(statistics);
  const executor = new CommandExecutor({
    journal,
    identity,
    handlers: commandHandlers({
      identity,
      renewal,
      documents,
      reconciler,
      director,
      services,
      reporter,
      diagnosis,
      leaveCluster,
      segment,
      networkChanges,
      packages: {
        system: host.system,
        findMissing,
        findMissingOf: (sets) => findMissingOfSets(sets, host.sites),
        restartPhp: () => sites.restartPhp(),
      },
      system: new SystemCommands({ system: host.system, bootId: machine.bootId, agentVersion: AGENT_VERSION, clock }),
      probe: probeOnce,
      clock,
      failover: failover.watch,
      managerPair,
      redundancy,
      sites,
      databaseTransfers: databases.transfers,
      siteDumps: new SiteDumps({
        sites: () => documents.current()?.sections?.sites?.served ?? [],
        www: SITES_FOLDER,
        clock,
      }),
      cpanel: databases.cpanel,
      mail: mail.commands,
      databaseBackups: databases.backups,
      storeBackups: storage.backups,
      wordpress: new WordpressInstaller({
        imports: new ImportDirectory(config.importsDir),
        sites: () => documents.current()?.sections?.sites?.served ?? [],
        port: host.sites,
        commands: host.commands,
        cgroupFilesOf: (user) => sites.cgroupFilesOf(user),
        www: SITES_FOLDER,
        clock,
      }),
      imports: new SiteImports({
        folder: new ImportDirectory(config.importsDir),
        sections: () => documents.current()?.sections,
        clock,
      }),
    }),
    clock,
    log,
    onProgress: (commandId, percent, message) => outbox.progress(commandId, percent, message),
    onOutcome: (ended) => {
      outbox.pump();
      if (ended?.type === 'node.leave' && ended.outcome === 'succeeded') void leaveCluster.finish();
    },
  });
  const queue: QueueConnection = new QueueConnection({
    identity,
    outbox,
    onJob: (job) => executor.execute(job),
    open: openSession(copyCheck),
    serverName: managerServerName,
    isManagerReady,
    clock,
    log,
    random,
    onConnected: () => reporter.wake(),
  });
  const managerWatchdog = composeManagerWatchdog({
    lostMajority,
    documents,
    queue,
    clock,
    log,
    member: () => (copyCheck.reason() === null ? identity.member() : null),
  });
  const { joinServer, page } = composeJoin({
    config,
    host,
    directory,
    identity,
    machine,
    clock,
    log,
    arrivals: {
      accept: (request, connection, head) =>
        request.url?.startsWith(STANDBY_DATA_PATH) === true
          ? redundancy.standbyData.serveRequest(request, connection)
          : storage.arrivals.accept(request, connection, head),
    },
    confirmTerms: (holderId, terms) => redundancy.confirmTerms(holderId, terms),
    watchdogStatus: () => managerWatchdog.status(),
    siteLogs,
    requestCertificate: () => renewal.request(),
    onNewMember: async () => {
      await documents.remove();
      await journal.forgetAll();
    },
    isConnected: () => queue.status().isConnected,
  });
  const listeners = new Listeners(log);
  const control = new ControlServer(
    config.controlSocket,
    {
      status: () =>
        Promise.resolve(
          runningStatus({
            identity,
            copyCheck,
            documents,
            reconciler,
            queue,
            services,
            storage,
            listeners,
            lostMajority,
            restartsNeeded: programUpdates.report(),
          }),
        ),
      leave: async () => {
        if (identity.member() === null) return { wasMember: false, failures: [] };
        const failures = await leaveCluster.undo();
        await leaveCluster.forget();
        return { wasMember: true, failures };
      },
      askToLeave: () => Promise.resolve({ requestId: leaveRequest.submit() }),
      voteAlone: () =>
        redundancy.releaseAbandonedRoles()
          ? Promise.resolve({ refusal: null, hasFreedRoles: true })
          : redundancy
              .voteAlone()
              .then(() => null, messageOf)
              .then((refusal) => ({ refusal })),
      prepareShutdown: () => shutdown.prepare(),
      leaveProgress: () => leaveRequest.progress(),
      stay: () => Promise.resolve({ requestId: leaveRequest.withdraw() }),
    },
    log,
  );
  return new Agent({
    directory,
    copyCheck,
    identity,
    documents,
    journal,
    events,
    director,
    failover,
    redundancy,
    networkPart,
    networkChanges,
    sites,
    siteLogs,
    cron,
    sms,
    hostMonitors,
    uploads,
    dns,
    mail: mail.part,
    storage,
    databases,
    addressWatch,
    serviceRecords,
    programUpdates,
    reconciler,
    executor,
    outbox,
    reporter,
    statistics,
    queue,
    managerWatchdog,
    leaveCluster,
    joinServer,
    listeners,
    page,
    control,
    log,
  });
}

function serviceEvent(status: ServiceStatus, former: ServiceStatus['state']): NewEvent {
  return {
    event: 'service-changed',
    severity: status.state === 'failed' ? 'error' : 'info',
    subject: `service ${status.name}`,
    message: `${former} → ${status.state}: ${status.detail}`,
    steps: [],
  };
}
