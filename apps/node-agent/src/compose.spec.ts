import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { FakeHost } from '#libs/testing';
import type { Agent } from './agent.js';
import { CommandExecutor } from './commands/command-executor.js';
import { composeAgent } from './compose.js';
import { ControlServer } from './control/control-server.js';
import { ProgramUpdates } from './daemons/program-updates.js';
import { DatabasesPart } from './databases/databases.part.js';
import { DnsPart } from './dns/dns.part.js';
import { Director } from './load-balancing/director/director.js';
import { FailoverWatch } from './load-balancing/failover/failover-watch.js';
import { FailoverPart } from './load-balancing/failover/failover.part.js';
import { AddressRouting } from './load-balancing/providers/address-routing.js';
import { StatisticsCollector } from './load-balancing/statistics/statistics-collector.js';
import { Reconciler } from './machine-state/reconciler.js';
import { MailPart } from './mail/mail.part.js';
import { ManagerWatchdog } from './monitoring/manager-watchdog/manager-watchdog.js';
import { AddressWatch } from './network/address-watch.js';
import { NetworkPart } from './network/network.part.js';
import { NetworkChanges } from './network/settings/network-changes.js';
import { QueueConnection } from './queue/queue-connection.js';
import { ArbiterPart } from './redundancy/arbiter/arbiter.part.js';
import { WriterRolesPart } from './redundancy/roles/writer-roles.part.js';
import { StandbyDataNode } from './redundancy/standby-data/standby-data-node.js';
import { ReportOutbox } from './reports/report-outbox.js';
import { Reporter } from './reports/reporter.js';
import { Listeners } from './shared/listeners.js';
import { Log } from './shared/log.js';
import { CronScheduler } from './sites/cron/cron-scheduler.js';
import { SiteLogs } from './sites/logs/site-logs.js';
import { SitesPart } from './sites/sites.part.js';
import { UploadsPart } from './sites/uploads/uploads.part.js';
import { HostMonitorsPart } from './sms/host-monitors.part.js';
import { SmsPart } from './sms/sms.part.js';
import { MountWatch } from './storage/mount-watch.js';
import { StoreDriver } from './storage/replica/store-driver.js';
import { agentConfigIn } from './testing/agent-config.js';
import { FakeClock } from './testing/fake-clock.js';

let base: string;
let agent: Agent;
/** The recorded calls. Those of one group began without waiting for each other. */
let groups: string[][];
let groupEnd: Promise<void> | null = null;

/** Replaces methods with ones that record the call, and end in the next turn of the event loop. */
function record<T>(type: { name: string; prototype: T }, ...methods: (keyof T & string)[]): void {
  for (const method of methods) {
    vi.spyOn(type.prototype as Record<string, () => unknown>, method).mockImplementation(() => {
      if (groupEnd === null) groups.push([]);
      groups.at(-1)?.push(`${type.name}.${method}`);
      groupEnd ??= new Promise(setImmediate).then(() => void (groupEnd = null));
      // A handover returns the reasons why successors were not ready.
      return method === 'handOver' ? groupEnd.then(() => []) : groupEnd;
    });
  }
}

const listGroups = (): string[] => groups.map((calls) => calls.toSorted().join(' '));

beforeEach(async () => {
  groups = [];
  record(AddressRouting, 'awaitDeparture');
  record(AddressWatch, 'start', 'stop');
  record(ArbiterPart, 'passLead');
  record(CommandExecutor, 'recover', 'idle');
  record(ControlServer, 'start', 'stop');
  record(CronScheduler, 'load', 'start', 'stop');
  record(DatabasesPart, 'load', 'stop');
  record(Director, 'load', 'start', 'stop');
  record(DnsPart, 'load', 'drain');
  record(FailoverPart, 'load', 'awaitNextAgent');
  record(FailoverWatch, 'start', 'stop', 'withdraw');
  record(HostMonitorsPart, 'stop');
  record(Listeners, 'open');
  record(MailPart, 'load');
  record(ManagerWatchdog, 'start', 'stop');
  record(MountWatch, 'start', 'stop', 'waitForFailovers');
  record(NetworkChanges, 'start', 'stop');
  record(NetworkPart, 'load');
  record(ProgramUpdates, 'start', 'stop');
  record(QueueConnection, 'start', 'stop');
  record(Reconciler, 'wake', 'start', 'stop');
  record(Reporter, 'start', 'stop');
  record(ReportOutbox, 'flushed');
  record(SiteLogs, 'load', 'start', 'stop');
  record(SitesPart, 'load', 'drain', 'stopServers');
  record(SmsPart, 'load', 'drain', 'stopGateway');
  record(StandbyDataNode, 'load', 'stopSending');
  record(StatisticsCollector, 'start', 'stop');
  record(StoreDriver, 'disconnect');
  record(UploadsPart, 'load');
  record(WriterRolesPart, 'load', 'handOver', 'stop', 'stopForRestart');
  vi.spyOn(StandbyDataNode.prototype, 'listHeldRoleIds').mockReturnValue(['identity']);
  base = await mkdtemp(join(tmpdir(), 'directorate-agent-'));
  agent = await composeAgent({
    config: agentConfigIn(base, 0),
    host: new FakeHost(),
    clock: new FakeClock(),
    log: new Log(
      'error',
      (line) => expect.fail(line),
      () => new Date(),
    ),
    random: Math.random,
  });
});

afterEach(async () => {
  await agent.stop();
  vi.restoreAllMocks();
  await rm(base, { recursive: true });
});

it('reconciles forwarding before addresses, data before roles, and writers before sites', () => {
  expect(agent['parts'].reconciler['options'].parts.map(({ name }) => name)).toEqual([
    'packet filter of the rehearsal',
    'overlay network',
    'firewall',
    'shutdown of failover between directors',
    'IPVS settings',
    'service watches',
    'IPVS table',
    'packet marks',
    'packet filter of the sites',
    'redirect of port 25',
    'network',
    'hairpin rules',
    'health checks',
    'failover between directors',
    'site moves',
    'stores',
    'mounts',
    'databases',
    'mail service',
    'arbiter',
    'voting without a witness',
    'manager pair',
    'SMS pair',
    'writer roles',
    'upload servers',
    'shells of sites',
    'ACME challenges',
    'page cache',
    'sites',
    'cron jobs',
    'Adminer and webmail',
    'SMS gateway',
    'name server',
    'host monitors',
    'removal of the overlay network',
    'plugins of the page cache',
  ]);
});

it('applies the stored state before it connects to the manager', async () => {
  await agent.start();
  expect(listGroups()).toEqual([
    'ControlServer.start',
    'CronScheduler.load DatabasesPart.load Director.load DnsPart.load FailoverPart.load MailPart.load NetworkPart.load SiteLogs.load SitesPart.load SmsPart.load StandbyDataNode.load UploadsPart.load WriterRolesPart.load',
    'NetworkChanges.start',
    'Director.start MountWatch.start Reconciler.start Reconciler.wake',
    'CommandExecutor.recover',
    'AddressWatch.start CronScheduler.start FailoverWatch.start Listeners.open ManagerWatchdog.start ProgramUpdates.start QueueConnection.start Reporter.start SiteLogs.start StatisticsCollector.start',
  ]);
});

it('hands data over while it still listens, and releases the roles after the reconciler has stopped', async () => {
  await agent.stop();
  expect(listGroups()).toEqual([
    'WriterRolesPart.handOver',
    'ControlServer.stop Reporter.stop StandbyDataNode.stopSending',
    'AddressWatch.stop CronScheduler.stop Director.stop FailoverWatch.stop MountWatch.stop StatisticsCollector.stop',
    'ProgramUpdates.stop',
    'CommandExecutor.idle',
    'NetworkChanges.stop',
    'Reconciler.stop',
    'WriterRolesPart.stop',
    'DatabasesPart.stop SiteLogs.stop',
    'ReportOutbox.flushed',
    'HostMonitorsPart.stop ManagerWatchdog.stop QueueConnection.stop',
  ]);
});

it('leaves the roles and the virtual IPs to the next agent at a restart', async () => {
  await agent.stop({ isRestart: true });
  expect(listGroups()).toEqual([
    'ControlServer.stop Reporter.stop StandbyDataNode.stopSending',
    'AddressWatch.stop CronScheduler.stop Director.stop FailoverWatch.stop MountWatch.stop StatisticsCollector.stop',
    'ProgramUpdates.stop',
    'CommandExecutor.idle',
    'NetworkChanges.stop',
    'Reconciler.stop',
    'FailoverPart.awaitNextAgent WriterRolesPart.stopForRestart',
    'DatabasesPart.stop SiteLogs.stop',
    'ReportOutbox.flushed',
    'HostMonitorsPart.stop ManagerWatchdog.stop QueueConnection.stop',
  ]);
});

it('drains the node and hands its work over before it stops any server for a shutdown', async () => {
  expect(await agent['parts'].control['actions'].prepareShutdown()).toEqual({ failures: [] });
  expect(listGroups()).toEqual([
    'DnsPart.drain ProgramUpdates.stop SitesPart.drain SmsPart.drain',
    'FailoverWatch.withdraw',
    'WriterRolesPart.handOver',
    'MountWatch.waitForFailovers',
    'WriterRolesPart.handOver',
    'AddressRouting.awaitDeparture',
    'Reconciler.stop',
    'SitesPart.stopServers SmsPart.stopGateway WriterRolesPart.stop',
    'StoreDriver.disconnect',
    'ArbiterPart.passLead',
  ]);
});
