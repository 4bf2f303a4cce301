import { cronRunReport, type ServedSite } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { CronRunners } from '#libs/host';
import { SITES_FOLDER } from '#libs/sites';
import type { FeatureContext } from '../../context.js';
import type { Feature } from '../../feature.js';
import { ReportBuffer } from '../../reports/report-buffer.js';
import type { StoreStates } from '../../storage/store-states.js';
import { CronScheduler, type CronSchedulerOptions } from './cron-scheduler.js';

const MAX_UNSENT_RUNS = 2000;
const NO_SITES: readonly ServedSite[] = [];

export function cronFeature(
  context: FeatureContext,
  stores: StoreStates,
  sites: Pick<CronSchedulerOptions, 'inSandbox'>,
) {
  const { directory, member, isCopy, document, outbox, clock, log } = context;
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
      unsent.add({ ...run, at: clock.now().toISOString() });
      outbox.pump();
    },
    reportsSaved: () => unsent.saved(),
    clock,
    log,
  });
  return {
    load: () => Promise.all([unsent.load(), scheduler.load()]),
    start: { afterApply: () => scheduler.start() },
    stop: { loops: () => scheduler.stop().then(() => unsent.saved()) },
  } satisfies Feature;
}
