import type { EntityManager } from 'typeorm';
import { CRON_RUN_STATES, type CronRunReport, supersedesRunState } from '#libs/contracts';
import { preparedRows } from '../../platform/database/prepared.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import type { CronRunSummaryView, CronRunView } from './cron-job.dto.js';

const RUNS_KEPT = 20;
/** A run that is due later than this would count as the job's last run for too long. */
const CLOCK_AHEAD_MAX_MS = 3_600_000;

/** The states in which a run has an outcome of its own, as SQL. A missed, skipped or stopped run says nothing about the job. */
export const ENDED = `('succeeded', 'failed', 'timed-out', 'lost')`;

const SUMMARY = `r.due_at AS "dueAt", r.trigger, r.state, (SELECT name FROM machine WHERE id = r.node_id) AS node,
  r.started_at AS "startedAt", r.duration_ms AS "durationMs", r.exit_status AS "exitStatus"`;

/** Stores the runs that a node reported. Returns why some were refused, or null. Runs of deleted jobs are dropped. */
export async function storeCronRuns(
  tx: EntityManager,
  machineId: string,
  reports: readonly CronRunReport[],
  now: Date,
): Promise<string | null> {
  const servers = await preparedRows(tx, `SELECT FROM machine WHERE id = $1 AND 'app-server' = ANY (roles)`, [
    machineId,
  ]);
  // A node that has just lost the role may still report its last runs, so this is no fault.
  if (servers.length === 0) return null;
  const plausible = reports.filter(({ dueAt }) => Date.parse(dueAt) - now.getTime() <= CLOCK_AHEAD_MAX_MS);
  // The same order in all transactions prevents deadlocks between nodes that report the same runs.
  for (const report of plausible.toSorted((one, other) => one.jobId.localeCompare(other.jobId))) {
    await storeRun(tx, report);
  }
  return plausible.length === reports.length ? null : "a cron run is due in the future, so the node's clock is wrong";
}

async function storeRun(tx: EntityManager, run: CronRunReport): Promise<void> {
  // The lock keeps the job from being deleted meanwhile, and makes reports about one job wait for each other.
  const jobs = await preparedRows(
    tx,
    `SELECT FROM site_object WHERE id = $1 AND site_id = $2 AND kind = 'cron-job' FOR NO KEY UPDATE`,
    [run.jobId, run.siteId],
  );
  if (jobs.length === 0) return;
  const superseded = CRON_RUN_STATES.filter((known) => supersedesRunState(run.state, known));
  await preparedRows(
    tx,
    `INSERT INTO cron_run AS r (job_id, due_at, trigger, state, node_id, started_at, duration_ms, exit_status, output)
     VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9) ON CONFLICT (job_id, due_at, trigger) DO UPDATE
     SET state = $4, node_id = coalesce($5, r.node_id), started_at = coalesce($6, r.started_at), duration_ms = $7,
       exit_status = $8, output = $9
     WHERE r.state = ANY ($10)`,
    [
      run.jobId,
      run.dueAt,
      run.trigger,
      run.state,
      run.nodeId,
      run.startedAt,
      run.durationMs,
      run.exitStatus,
      run.output,
      superseded,
    ],
  );
  await deleteOldRuns(tx, run.jobId);
}

/** A long run, and the last run that ended, stay however many runs were skipped or missed after them. */
export async function deleteOldRuns(tx: EntityManager, jobId: string): Promise<void> {
  await preparedRows(
    tx,
    `DELETE FROM cron_run WHERE job_id = $1 AND state <> 'running'
       AND due_at < (SELECT due_at FROM cron_run WHERE job_id = $1 ORDER BY due_at DESC OFFSET ${RUNS_KEPT - 1} LIMIT 1)
       AND due_at IS DISTINCT FROM (SELECT max(due_at) FROM cron_run WHERE job_id = $1 AND state IN ${ENDED})`,
    [jobId],
  );
}

/** Returns the stored runs of a job, newest first. */
export function readRuns(reader: EntityManager, jobId: string): Promise<CronRunView[]> {
  return rowsOf(reader, `SELECT ${SUMMARY}, r.output FROM cron_run r WHERE job_id = $1 ORDER BY due_at DESC`, [jobId]);
}

/** Returns the run in progress or else the newest run of each of these jobs, by job id. */
export async function readLastRuns(
  reader: EntityManager,
  jobIds: readonly string[],
): Promise<Map<string, CronRunSummaryView>> {
  const rows = await rowsOf<CronRunSummaryView & { jobId: string }>(
    reader,
    `SELECT r.job_id AS "jobId", ${SUMMARY} FROM unnest($1::bpchar[]) job (id)
     CROSS JOIN LATERAL (SELECT * FROM cron_run WHERE job_id = job.id ORDER BY state = 'running' DESC, due_at DESC LIMIT 1) r`,
    [jobIds],
  );
  return new Map(rows.map(({ jobId, ...run }) => [jobId, run]));
}
