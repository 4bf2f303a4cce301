import { COUNTING, type MachineReport } from '#libs/contracts';
import type { IpvsStatistics } from '#libs/host';
import type { FeatureContext } from '../context.js';
import type { Feature } from '../feature.js';
import { CommandRefused } from '../shared/command-errors.js';
import { tryChecks } from './check-trial.js';
import { directorCommands } from './director-commands.js';
import { composeDirector } from './director/compose-director.js';
import { composeFailover } from './failover/compose-failover.js';
import { systemLoad } from './load/load-reader.js';
import { observedServices } from './observed-services.js';
import { StatisticsCollector } from './statistics/statistics-collector.js';
import { listFormerChecks } from './upgrade-checks.js';

/** The counters that are read every second for statistics are fresh enough to reuse. */
const COUNTS_FRESH_MS = 1100;

/** The director, the failover of its virtual IPs, its statistics, and the load that this node reports. */
export function loadBalancingFeature(
  context: FeatureContext,
  network: { readonly isSettled: () => boolean; readonly roleAddresses: () => readonly string[] },
) {
  const { config, directory, documents, outbox, clock, log } = context;
  const director = composeDirector({
    ...context,
    folder: directory,
    isNetworkReady: network.isSettled,
    emitEvent: (event) => outbox.event(event),
  });
  const failover = composeFailover({
    ...context,
    folder: directory,
    roleAddresses: network.roleAddresses,
    onMove: context.wakeReconciler,
    onChange: context.wakeReporter,
  });
  const statistics = new StatisticsCollector({
    services: () => documents.current()?.director?.virtualServices ?? null,
    statistics: () => director.table.statistics(),
    onReady: () => outbox.pump(),
    clock,
    log,
  });
  outbox.offerStatistics(statistics);
  const load = systemLoad(config.queueFile, clock);
  let measuredCounts: IpvsStatistics | null = null;
  return {
    load: () => Promise.all([director.load(), failover.part.load(), failover.routerCheck.load()]),
    start: {
      beforeApply: () => listFormerChecks(context),
      duringApply: () => director.start(),
      afterApply: () => {
        failover.watch.start();
        statistics.start();
      },
    },
    stop: {
      loops: () => Promise.all([statistics.stop(), director.stop(), failover.watch.stop()]),
      roles: async ({ isRestart }) => {
        if (isRestart) await failover.part.awaitNextAgent();
      },
    },
    shutdown: { handOverAddresses: [{ name: 'hand over the virtual IPs', run: () => failover.watch.withdraw() }] },
    earlyParts: [failover.part.ending(), ...director.before],
    parts: [...director.after, failover.part],
    commands: {
      ...directorCommands(director, context.document),
      'health.trial': (trial, command) => {
        if (!director.table.isDirector()) throw new CommandRefused('not-a-director', 'This node is not a director');
        return tryChecks(trial, {
          probe: context.probe,
          clock,
          onServer: (percent, line) => command.progress(percent, line),
        });
      },
      'director.hand-over': () => failover.watch.handOver(),
    },
    programs: () => failover.part.programs(),
    packageSets: { 'director-pair': () => ({ keepalived: 'keepalived' }) },
    measure: async ({ orFault }): Promise<Pick<MachineReport, 'load' | 'schedulers' | 'ipvs'>> => {
      const { table, capabilities } = director;
      measuredCounts = await orFault(COUNTING, table.statistics(COUNTS_FRESH_MS), null);
      const isDirector = table.isDirector();
      return {
        load: await orFault('load', load.read(), null),
        schedulers: isDirector ? [...(await orFault('IPVS schedulers', capabilities.schedulerNames(), []))] : [],
        ipvs: isDirector ? await orFault('IPVS', capabilities.report(), null) : null,
      };
    },
    report: ({ document }): Pick<MachineReport, 'virtualServices' | 'failover' | 'routerCheck'> => {
      const routerCheck = failover.routerCheck.report();
      const shared = failover.watch.report();
      return {
        virtualServices: observedServices({
          document,
          director: director.table.view(),
          statistics: measuredCounts,
          health: (serviceId, serverId) => director.health(serviceId, serverId),
          drain: (serviceId, serverId) => director.drain(serviceId, serverId),
        }),
        ...(shared === undefined ? {} : { failover: shared }),
        ...(routerCheck === undefined ? {} : { routerCheck }),
      };
    },
    managesAddress: (_device, address) => failover.watch.isShared(address),
    exports: {
      ipvsTable: () => director.table.view().table,
      electedAddresses: () => failover.listHeld().map(({ address }) => address),
      findSide: (address: string) => failover.watch.findSide(address),
      hearsOtherDirector: () => failover.watch.hearsOtherDirector(),
    },
  } satisfies Feature;
}
