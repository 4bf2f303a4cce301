import type { Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { kindOf } from '#libs/kinds';
import {
  asChange,
  changeQuery,
  idempotent,
  isAwaited,
  reportChange,
  secondsOf,
  type ChangeOptions,
  type ControlledOptions,
} from '../../../change.js';
import { EXIT, OperationFailed } from '../../../exit-codes.js';
import { fieldColumns } from '../../../kinds/field-columns.js';
import { fieldFlags } from '../../../kinds/field-flags.js';
import { addKindCommands } from '../../../kinds/kind-commands.js';
import { KindRequests } from '../../../kinds/kind-requests.js';
import { type Column, safeText } from '../../../output/table.js';
import type { Prompt } from '../../../prompt.js';
import type { Session, SessionOf } from '../../../session.js';

type Job = Schemas['CronJobView'];
type Run = Schemas['CronRunView'];

const kind = kindOf('cron-job');
const POLL_MS = 1000;

const COLUMNS: readonly Column<Job>[] = [
  ...fieldColumns(kind),
  { heading: 'LAST RUN', cell: ({ status }) => status.lastRun?.state ?? null },
  { heading: 'NEXT RUN', cell: ({ status }) => status.nextRunAt ?? status.blockedBy ?? 'disabled' },
];

const RUN_COLUMNS: readonly Column<Run>[] = [
  { heading: 'DUE', cell: ({ dueAt }) => dueAt },
  { heading: 'TRIGGER', cell: ({ trigger }) => trigger },
  { heading: 'STATE', cell: ({ state }) => state },
  { heading: 'NODE', cell: ({ node }) => node },
  { heading: 'EXIT STATUS', cell: ({ exitStatus }) => exitStatus },
  {
    heading: 'DURATION',
    cell: ({ durationMs }) => (durationMs === null ? null : `${(durationMs / 1000).toFixed(1)} s`),
  },
  { heading: 'LAST LINE', cell: ({ output }) => output?.trimEnd().split('\n').at(-1)?.slice(0, 60) ?? null },
];

/** Adds `sites cron-jobs list | show | add | update | remove | run | stop | runs | output`. */
export function addCronJobs(sites: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const noun = sites.command('cron-jobs').alias('cron').description('manage the commands that sites run on a schedule');
  addKindCommands<Job, Job, ControlledOptions>(noun, sessionOf, {
    kind,
    columns: COLUMNS,
    flags: fieldFlags(kind, prompt),
  });

  asChange(noun.command('run <site> <name>'))
    .description('run a job now; with --wait, print its output and fail if the run fails')
    .action(async (site: string, name: string, options: ChangeOptions, command: Command) => {
      const session = sessionOf(command);
      const id = await findJobId(session, site, name);
      const params = { path: { id }, header: idempotent(), query: changeQuery(options) };
      const { body } = unwrap(await session.api.POST('/api/v1/cron-jobs/{id}/runs', { params }));
      if (body.operation === null || !isAwaited(options)) {
        await reportChange(session, body, options);
        return;
      }
      const run = await waitForRun(session, id, body.object?.status.runRequestedAt, secondsOf(options.wait ?? true));
      printRun(session, run);
      if (run.state !== 'succeeded') throw new OperationFailed(`The run of ${name} did not succeed.`, undefined);
    });

  asChange(noun.command('stop <site> <name>'))
    .description('stop the run in progress, and the background processes of earlier runs')
    .action(async (site: string, name: string, options: ChangeOptions, command: Command) => {
      const session = sessionOf(command);
      const id = await findJobId(session, site, name);
      const params = { path: { id }, header: idempotent(), query: changeQuery(options) };
      const { body } = unwrap(await session.api.POST('/api/v1/cron-jobs/{id}/stop', { params }));
      await reportChange(session, body, options);
    });

  noun
    .command('runs <site> <name>')
    .description('list the last runs of a job')
    .action(async (site: string, name: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      session.printer.list({ items: await readRuns(session, await findJobId(session, site, name)) }, RUN_COLUMNS);
    });

  noun
    .command('output <site> <name>')
    .description('print the output of the last run that was started, also while it is in progress')
    .action(async (site: string, name: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const runs = await readRuns(session, await findJobId(session, site, name));
      const run = runs.find(({ state }) => state !== 'skipped' && state !== 'missed');
      if (run === undefined) throw new OperationFailed(`No run of ${name} has started yet.`, undefined, EXIT.notFound);
      printRun(session, run);
    });
}

const findJobId = (session: Session, site: string, name: string): Promise<string> =>
  new KindRequests(session, kind, site).findId(name);

const readRuns = async (session: Session, id: string): Promise<Run[]> =>
  unwrap(await session.api.GET('/api/v1/cron-jobs/{id}/runs', { params: { path: { id } } })).body.items;

/** Waits for the run and not for the operation, which would also wait for app servers that are down. */
async function waitForRun(
  session: Session,
  id: string,
  requestedAt: string | null | undefined,
  seconds: number,
): Promise<Run> {
  for (let waitedMs = 0; ; waitedMs += POLL_MS) {
    const run = (await readRuns(session, id)).find(
      ({ trigger, dueAt }) => trigger === 'request' && dueAt === requestedAt,
    );
    if (run !== undefined && run.state !== 'running') return run;
    if (waitedMs >= seconds * 1000) {
      const message = `The run has not ${run === undefined ? 'started' : 'ended'} within ${seconds} s.`;
      throw new OperationFailed(message, 'Follow it with `sites cron-jobs runs`.', EXIT.stillRunning);
    }
    await session.sleep(POLL_MS);
  }
}

function printRun({ printer }: Session, run: Run): void {
  const { dueAt, state, node, exitStatus, output } = run;
  const lines = (output ?? '')
    .trimEnd()
    .split('\n')
    .map((line) => line.split('\t').map(safeText).join('\t'));
  printer.text(output === null || output === '' ? null : lines.join('\n'), run);
  if (output === null) printer.note('Only users who may change the site can read the output.');
  const details = [
    state,
    ...(node === null ? [] : [`on ${node}`]),
    ...(exitStatus === null ? [] : [`with exit status ${exitStatus}`]),
  ];
  printer.note(`Run of ${dueAt}: ${safeText(details.join(' '))}.`);
}
