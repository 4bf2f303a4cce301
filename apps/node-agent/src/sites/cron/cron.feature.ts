import { cronRunReport, type MachineState, type ServedSite } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { CronRunners } from '#libs/host';
import { SITES_FOLDER } from '#libs/sites';
import type { FeatureContext } from '../../context.js';
import type { Feature } from '../../feature.js';
import type { MachinePart } from '../../machine-state/part.js';
import { ReportBuffer } from '../../reports/report-buffer.js';
import type { StoreStates } from '../../storage/store-states.js';
import { CronScheduler, type CronSchedulerOptions } from './cron-scheduler.js';
import type { RunReport } from './run-reports.js';

const MAX_UNSENT_RUNS = 2000;
const NO_SITES: readonly ServedSite[] = [];

const isSameRun = (one: RunReport, other: RunReport): boolean =>
  one.jobId === other.jobId &&
  one.dueAt === other.dueAt &&
  one.trigger === other.trigger &&
  one.nodeId === other.nodeId;

export function cronFeature(
  context: FeatureContext,
  stores: StoreStates,
  sites: Pick<CronSchedulerOptions, 'inSandbox'>,
) {
  const { directory, member, isCopy, document, outbox, effects, clock, log } = context;
  const file = { name: 'cron-runs.json', schema: cronRunReport, maxCount: MAX_UNSENT_RUNS };
  const unsent = new ReportBuffer(directory, file, (error) =>
    log.error('cannot read or write the file of unsent cron runs', { error: messageOf(error) }),
  );
  outbox.offerCronRuns(unsent);
  const scheduler = new CronScheduler({
    node: () => {
      const [own, stored] = [member(), document()];
      if (isCopy() || own === null || own.isLeaving || stored?.machineId !== own.machineId) return null;
      return { nodeId: own.machineId, sites: stored.sections?.sites?.served ?? NO_SITES };
    },
    runners: new CronRunners(directory.pathOf('cron')),
    stores,
    www: SITES_FOLDER,
    inSandbox: sites.inSandbox,
    report: (run) => {
      // While the manager is down, the reports of one long run would push out the results of the others.
      const outdated = unsent.find((one) => one.state === 'running' && isSameRun(one, run));
      if (outdated !== undefined) unsent.remove(outdated);
      const state = run.state === 'stopped' && (document()?.messages ?? 0) < 5 ? 'failed' : run.state;
      unsent.add({ ...run, state, at: clock.now().toISOString() });
      outbox.pump();
    },
    reportsSaved: () => unsent.saved(),
    clock,
    log,
  });
  let applied: MachineState | null = null;
  const part: MachinePart = {
    id: 'cron',
    name: 'cron jobs',
    reconcile: (present) => {
      if (present !== applied) scheduler.expectStops(effects);
      applied = present;
      return Promise.resolve({ aim: '', steps: [], failures: [] });
    },
  };
  return {
    parts: [part],
    load: () => Promise.all([unsent.load(), scheduler.load()]),
    start: { afterApply: () => scheduler.start() },
    stop: { loops: () => scheduler.stop().then(() => unsent.saved()) },
  } satisfies Feature;
}
