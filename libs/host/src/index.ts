export { pipeProgram, type PipedProgram } from './processes/pipe-program.js';
export { type FollowedProgram, followProgram } from './processes/follow-program.js';
export { runToEnd } from './processes/run-to-end.js';
export { isUnitRestarting } from './processes/restart-job.js';
export { InstalledUnits, type UnitState } from './systemd/installed-units.js';
export { lowerPriority, raiseThreads } from './processes/priority.js';
export { findUnitProcess } from './processes/unit-process.js';
export { findUser } from './processes/find-user.js';
export { projectsOf, setProject } from './storage/directory-project.js';
export { guardAgainstLinks } from './storage/link-guard.js';
export { missingPackagesOf } from './command/installed.js';
export { wrapCommand, type CommandLine, type ProcessUser, type RunAs } from './processes/run-as.js';
export { SupervisedProcess, type SupervisedProcessOptions } from './processes/supervised-process.js';
export { createLinuxHost, type Host } from './host.js';
export { IpvsadmDriver } from './ipvs/ipvsadm-driver.js';
export { readConnections } from './ipvs/ipvs-proc.js';
export { sendSyncEntries } from './ipvs/sync-sender.js';
export { AdvertListener, type Advert } from './network/advert-listener.js';
export { hasKernelIpv6 } from './network/kernel-settings.js';
export { PacketSender, SocatSender } from './network/frame-sender.js';
export { removeRoleAddresses } from './gate/carried-addresses.js';
export { KernelGate } from './gate/kernel-gate.js';
export { AddressRemovals, type AddressRemoval } from './network/address-removals.js';
export { AddressPulse } from './network/address-pulse.js';
export { deviceIndexOf, ownAddresses, type OwnAddress } from './network/own-devices.js';
export { trackRulesetChanges } from './gate/ruleset-generation.js';
export { WatchedTables } from './gate/watched-tables.js';
export { trackNetworkChanges } from './network/network-news.js';
export { OverlaySegment } from './network/overlay-segment.js';
export { OverlayTunnel } from './network/overlay-tunnel.js';
export { LinuxNetwork } from './network/linux-network.js';
export { openNetlinkDriver } from './netlink/netlink-driver.js';
export type { IpvsApplyResult, IpvsCapabilities, IpvsInfo, IpvsPort, IpvsStatistics } from './ipvs/ipvs-port.js';
export { LinuxMarking } from './marking/linux-marking.js';
export type { MarkingPort } from './marking/marking-port.js';
export type { ModulePort, NetworkPort, PathProbeChannel, RouteAnswer } from './network/network-port.js';
export {
  BackgroundProcesses,
  type BackgroundProcess,
  type BackgroundStart,
  readProcessState,
} from './processes/background-processes.js';
export { type ProcessActivity, readActivity } from './processes/process-activity.js';
export { simulateInstall } from './system/simulate-install.js';
export { portHolders } from './sites/port-holders.js';
export { allowRunningChecks } from './checks/allow-running-checks.js';
export { createProbeTools } from './checks/probe-tools.js';
export type { CommandResult, CommandRunner, HostCommand } from './command/command-runner.js';
export type { FilePort } from './files/file-port.js';
export { downloadPackages } from './system/download-packages.js';
export {
  type PackageFiles,
  type PackageSource,
  type PackageUpgrade,
  type SystemPort,
  INSTALL_LOG,
  UPGRADE_LOG,
} from './system/system-port.js';
export { embedFile, inlineEmbeddedFiles } from './files/embed-file.js';
export { syncDirectory, writeWhole } from './files/whole-file.js';
export { isOutdated } from './processes/outdated.js';
export { isSystemStopping } from './systemd/system-state.js';
export { ProcessTree } from './processes/process-tree.js';
export { type ProcessStatus, readProcessStatus } from './processes/process-status.js';
export { ADDRESS_GUARD_SCRIPT } from './processes/address-guard.js';
export { killProftpdSession, listProftpdSessions, readProftpdSession } from './processes/proftpd-sessions.js';
export { findNewestPostgres, PostgresServer } from './postgres/postgres-server.js';
export { isPostmasterOf, parsePostmasterFile, readPostmasterFile } from './postgres/postmaster-file.js';
export { CommandFailed, errorOutputOf, hasExitedWith, OutputLimitExceeded } from './command/command-failed.js';
export { closeIncomingConnections } from './command/close-connections.js';
export { SpawnRunner } from './command/spawn-runner.js';
export { CronRunners, type JobRun, type Runner, type RunnerOrder } from './cron/cron-runners.js';
export type { RunnerLog } from './cron/runner-log.js';
export { type LaunchedPool, PHP_LAUNCHER_SCRIPT, renderLauncherTable } from './sites/php-launcher.js';
export {
  MAIL_LIMIT_TAG,
  renderSubmitterTable,
  MAIL_SUBMITTER_SCRIPT,
  SENDMAIL_SCRIPT,
} from './sites/mail-submitter.js';
export { type CgroupCounters, type CgroupLimits, type CgroupPort } from './sites/site-cgroups.js';
export { CLEAN_SESSIONS_SCRIPT } from './sites/clean-sessions.js';
export { DATABASE_FORWARDER_SCRIPT } from './sites/database-forwarder.js';
export { endSiteListeners, listLocalServers } from './sites/site-listeners.js';
export { REMOVE_MAILDIR_TWINS_SCRIPT } from './sites/maildir-twins.js';
export { type FoundHtaccessFiles, readHtaccessFiles } from './sites/htaccess-files.js';
export { PREPEND_SCRIPT, SCAN_PAGES_SCRIPT } from './sites/page-scripts.js';
export type { SandboxPort } from './sandbox/linux-sandboxes.js';
export { FILTER_PREFIX } from './sandbox/system-call-filter.js';
export { pipeFiltered } from './sandbox/pipe-filtered.js';
export { NODE_SBIN } from './sandbox/node-view.js';
export {
  ENTER_SANDBOX_SCRIPT,
  FILTER_ROW,
  inSandbox,
  renderSandboxDescription,
  type SandboxDescription,
  sandboxEntryOf,
  SCRIPT_CACHE,
  SITE_FILES,
} from './sandbox/sandbox-description.js';
export { LinuxSites } from './sites/linux-sites.js';
export type {
  Accounts,
  OwnedDirectory,
  PortHolder,
  ProcessGeneration,
  SitePort,
  UserProcess,
  WebPrograms,
} from './sites/site-port.js';
export type {
  CopiedRound,
  CopyPort,
  CopyRound,
  StoreServerPort,
  MountAnswer,
  MountPort,
  NfsClientsPort,
  DiskSpace,
  ReplicaCopy,
  ReplicaPort,
} from './storage/storage-ports.js';
export { DirectoryMirror } from './storage/directory-mirror.js';
export { LinuxMounts } from './storage/linux-mounts.js';
export { LinuxNfsClients } from './storage/linux-nfs-clients.js';
export { foreignExports } from './storage/linux-store-server.js';
export { hasDrbd, LinuxReplica } from './storage/linux-replica.js';
export { LinuxLayout, ROLLBACK_SCRIPT } from './network/linux-layout.js';
export { RESTIC_CHECK_LINES } from './restic/restic-damage.js';
export { explainResticError, resticFaultOf, resticOutputOf, shortenResticLine } from './restic/restic-errors.js';
export { retryAfterUnlock } from './restic/restic-locks.js';
export { type ResticAccess, ResticProgram } from './restic/restic-program.js';
export { listUnconfiguredPackages } from './system/unconfigured-packages.js';
export { BY_FORK, type StartedProgram } from './command/start-program.js';
export { ADMIT_SESSION_SCRIPT, renderConnectionScript, START_SESSION_SCRIPT } from './shell/shell-scripts.js';
export { findShellObstacle } from './shell/shell-trial.js';
export { startSiteCommand } from './shell/site-command.js';
export { chooseNameOptions, type FileArea, startFileWorker } from './file-manager/file-worker.js';
export { limitFileSize, SURVIVE_FILE_SIZE_LIMIT } from './processes/file-size-limit.js';
export { hasHandledSignal } from './processes/signal-handlers.js';
export { startServiceWatchdog } from './processes/service-watchdog.js';
export { isAnyNginxWorkerAccepting } from './sites/nginx-workers.js';
export { Slots } from './sockets/slots.js';
