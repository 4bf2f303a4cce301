import type { ProbeResult, ProbeTarget } from '#libs/checks';
import type { HealthCheckSpec } from '#libs/contracts';
import type { CpanelBackups } from '../databases/cpanel/cpanel-backups.js';
import type { SiteDumps } from '../databases/transfers/site-dumps.js';
import type { MailCommands } from '../mail/mail-commands.js';
import type { Segment } from '../network/segment.js';
import type { NetworkChanges } from '../network/settings/network-changes.js';
import type { Director } from '../load-balancing/director/director.js';
import type { FailoverWatch } from '../load-balancing/failover/failover-watch.js';
import type { CertificateRenewal } from '../identity/certificate-renewal.js';
import type { IdentityStore } from '../identity/identity.store.js';
import { UnfitCertificate } from '../identity/own-certificate.js';
import { affectsChanges } from '../machine-state/changed-concerns.js';
import type { DocumentStore } from '../machine-state/document.store.js';
import type { Reconciler } from '../machine-state/reconciler.js';
import type { Redundancy } from '../redundancy/compose-redundancy.js';
import type { ManagerPair } from '../redundancy/manager-pair/compose-manager-pair.js';
import type { Reporter } from '../reports/reporter.js';
import type { WordpressInstaller } from '../sites/wordpress/wordpress-installer.js';
import { checkNfsExport } from '../storage/check-nfs-export.js';
import type { ServiceSupervisor } from '../daemons/service-supervisor.js';
import type { SiteImports } from '../site-imports/files/site-imports.js';
import type { SitesPart } from '../sites/sites.part.js';
import { backupCommands, type BackupParts } from './backup-commands.js';
import { tryChecks } from './check-trial.js';
import { CommandFailed, CommandRefused } from '../shared/command-errors.js';
import { type CommandHandlers } from './command-handlers.js';
import type { Diagnosis } from './diagnosis.js';
import { directorCommands } from './director-commands.js';
import { installPackages, type PackageParts } from './install-packages.js';
import type { LeaveCluster } from './leave-cluster.js';
import type { SystemCommands } from './system-commands.js';

export interface HandlerParts extends BackupParts {
  readonly identity: IdentityStore;
  readonly renewal: CertificateRenewal;
  readonly documents: DocumentStore;
  readonly reconciler: Reconciler;
  readonly director: Director;
  readonly failover: Pick<FailoverWatch, 'handOver'>;
  readonly managerPair: Pick<ManagerPair, 'examine'>;
  readonly redundancy: Pick<Redundancy, 'testFence' | 'voteAlone' | 'standbyData'>;
  readonly services: ServiceSupervisor;
  readonly reporter: Reporter;
  readonly diagnosis: Diagnosis;
  readonly leaveCluster: LeaveCluster;
  readonly segment: Segment;
  readonly networkChanges: NetworkChanges;
  readonly siteDumps: SiteDumps;
  readonly cpanel: CpanelBackups;
  readonly mail: MailCommands;
  readonly imports: SiteImports;
  readonly wordpress: WordpressInstaller;
  readonly sites: Pick<SitesPart, 'examineHtaccess'>;
  readonly packages: PackageParts;
  readonly system: SystemCommands;
  readonly probe: (check: HealthCheckSpec, target: ProbeTarget) => Promise<ProbeResult>;
}

/** The handlers of all commands. The set is fixed, and no payload value is used as a program or a path. */
export function commandHandlers(parts: HandlerParts): CommandHandlers {
  return {
    'machine-state.apply': async ({ state: sent, edits }, context) => {
      const member = parts.identity.member();
      if (sent.machineId !== member?.machineId || sent.clusterId !== member.clusterId) {
        throw new CommandRefused('foreign-machine', 'The document is for another node');
      }
      if (member.isLeaving) throw new CommandRefused('leaving', 'The node is leaving the cluster');
      const state = parts.documents.complete(sent, edits);
      const isInTheWay = affectsChanges(parts.documents.current(), state);
      await parts.documents.accept(state, context.origin);
      context.progress(30, 'the document is stored');
      const { appliedRevision, failures, steps } = await parts.reconciler.wake();
      const result = { revision: state.revision, appliedRevision, steps, failures, listHashes: state.listHashes };
      const failure = failures.find((one) => one.isPending !== true && isInTheWay(one));
      if (failure === undefined) return result;
      throw new CommandFailed('apply-failed', `${failure.subject}: ${failure.message}`, result);
    },
    'service.control': async ({ service, action }, { commandId }) => {
      const status = await parts.services.control(service, action, commandId);
      parts.reporter.wake();
      return status;
    },
    'diagnosis.collect': () => parts.diagnosis.collect(),
    'manager.moved': async ({ endpoints }) => {
      if (await parts.identity.moveManager(endpoints)) return { sequence: endpoints.sequence };
      throw new CommandRefused('superseded', 'This node already has a newer address of the manager');
    },
    ...directorCommands(parts.director, () => parts.documents.current()),
    'health.trial': (trial, context) => {
      if (!parts.director.table.isDirector()) throw new CommandRefused('not-a-director', 'This node is not a director');
      return tryChecks(trial, {
        probe: parts.probe,
        clock: parts.clock,
        onServer: (percent, line) => context.progress(percent, line),
      });
    },
    'addresses.ask': async ({ addresses }) => ({ answers: await parts.segment.probeAddresses(addresses) }),
    'director.hand-over': () => parts.failover.handOver(),
    'network.change': (order, { commandId }) => parts.networkChanges.change(order, commandId),
    'network.confirm': () => parts.networkChanges.confirm(),
    'network.undo': () => parts.networkChanges.undo(),
    'manager-pair.examine': () => parts.managerPair.examine(),
    'identity-data.sync': ({ roleId }) => parts.redundancy.standbyData.sync(roleId),
    'identity-data.accept': ({ roleId }) => Promise.resolve(parts.redundancy.standbyData.acceptOwnData(roleId)),
    'fence.test': () => parts.redundancy.testFence().then(() => ({ isOn: true })),
    'arbiter.vote-alone': async ({ until }) => {
      if (Date.parse(until) < parts.clock.now().getTime()) {
        throw new CommandRefused(
          'superseded',
          'The confirmation arrived too late. Check the other voters again, then repeat it',
        );
      }
      await parts.redundancy.voteAlone();
      return { isAlone: true };
    },
    'filer.examine': (question) => checkNfsExport(question),
    'import.examine': (question) => parts.imports.examine(question),
    'htaccess.examine': ({ siteId }) => parts.sites.examineHtaccess(siteId),
    'site.import': (wanted, context) => parts.imports.make(wanted, (percent, line) => context.progress(percent, line)),
    'wordpress.install': (order, context) =>
      parts.wordpress.install(order, (percent, line) => context.progress(percent, line)),

    'database.dump': (order) => parts.databaseTransfers.dump(order),
    'database.import': (order) => parts.databaseTransfers.import(order),
    'database.site-dump': (order) => parts.siteDumps.transfer(order),
    'database.guard-import': (order) => parts.databaseTransfers.guard(order),
    'cpanel.examine': (question) => parts.cpanel.examine(question),
    'cpanel.import': (order, context) =>
      parts.cpanel.importDatabases(order, (percent, line) => context.progress(percent, line)),
    ...parts.mail,
    ...backupCommands(parts),
    'certificate.install': async (certificate) => {
      try {
        return await parts.renewal.install(certificate);
      } catch (error) {
        if (!(error instanceof UnfitCertificate)) throw error;
        throw new CommandRefused('invalid-input', `${error.message}. ${error.hint}`);
      } finally {
        parts.reporter.wake();
      }
    },
    'node.reboot': (order) => parts.system.reboot(order),
    'node.upgrade': (order) => parts.system.upgrade(order),
    'packages.install': (order) => installPackages(parts.packages, order).finally(() => parts.reporter.wake()),

    'node.leave': async (_payload, context) => {
      context.progress(10, "undoing the cluster's changes");
      const failures = await parts.leaveCluster.undo();
      const [failure] = failures;
      if (failure === undefined) return { undone: true };
      throw new CommandFailed('undo-failed', `${failure.subject}: ${failure.message}`, { failures });
    },
  };
}
