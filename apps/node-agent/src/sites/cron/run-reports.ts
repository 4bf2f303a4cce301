import { CRON_OUTPUT_BYTES, type CronRunReport, type CronRunState, id } from '#libs/contracts';
import type { JobRun, RunnerLog } from '#libs/host';

export type RunReport = Omit<CronRunReport, 'at'>;

/** Removes escape sequences and control characters, which a terminal would interpret. Each step of a progress bar gets a line. */
const cleanOutput = (text: string): string =>
  text
    .replace(/(?![\n\r\t])\p{Cc}\[[\d;?]*[A-Za-z]/gu, '')
    .replace(/\r\n?/g, '\n')
    .replace(/(?![\n\t])\p{Cc}/gu, '')
    .slice(-CRON_OUTPUT_BYTES);

export function describeRun(run: JobRun, state: CronRunState, nodeId: string | null, output = ''): RunReport {
  return {
    kind: 'cron-run',
    siteId: run.siteId,
    jobId: run.jobId,
    dueAt: new Date(run.dueMs).toISOString(),
    trigger: run.trigger,
    state,
    nodeId,
    startedAt: null,
    durationMs: null,
    exitStatus: null,
    output: cleanOutput(output),
  };
}

/** The state of a run that this node has claimed. */
export function describeOwnRun(run: JobRun, log: RunnerLog, isAlive: boolean, nodeId: string): RunReport {
  const { end, startedMs } = log;
  const startedAt = startedMs === null ? null : new Date(startedMs).toISOString();
  if (log.stage === 'skipped') return describeRun(run, 'skipped', nodeId);
  if (end === null) {
    const output = log.outputSoFar ?? log.errors.join('\n');
    return { ...describeRun(run, isAlive ? 'running' : 'lost', nodeId, output), startedAt };
  }
  const { how, durationMs, exitStatus, output } = end;
  const state = how === 'exited' ? (exitStatus === 0 ? 'succeeded' : 'failed') : how;
  return { ...describeRun(run, state, nodeId, output), startedAt, durationMs, exitStatus };
}

/** The job's lost runs that a runner has found on the store. */
export const describeLostRuns = (job: JobRun, log: RunnerLog): RunReport[] =>
  log.lost.map(({ nodeId, ...run }) => describeRun({ ...job, ...run }, 'lost', id.safeParse(nodeId).data ?? null));
