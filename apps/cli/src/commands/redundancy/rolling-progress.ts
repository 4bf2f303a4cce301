import { type Schemas, unwrap } from '#libs/api-client';
import { inCliWords } from '../../cli-words.js';
import { EXIT, exitCodeOf, OperationFailed } from '../../exit-codes.js';
import { type Column, safeText } from '../../output/table.js';
import type { Session } from '../../session.js';

type Run = Schemas['RollingRunView'];
type Step = Schemas['RollingStepView'];

const POLL_MS = 1000;

const PLAN: readonly Column<Step>[] = [
  { heading: 'NODE', cell: ({ name }) => name },
  { heading: 'BY', cell: ({ phase, isManual }) => (phase === 'skipped' ? 'skipped' : isManual ? 'you' : 'agent') },
  { heading: 'DRAINED', cell: ({ needsMaintenance }) => (needsMaintenance ? 'yes' : 'no') },
  {
    heading: 'MOVES',
    cell: ({ moves }) =>
      moves.map(({ name, to, returns }) => `${name} to ${to}${returns ? ' and back' : ''}`).join('; '),
  },
];

const progressColumns = ({ kind }: Run): Column<Step>[] => [
  { heading: 'NODE', cell: ({ name }) => name },
  {
    heading: 'PHASE',
    cell: ({ phase }) => (phase !== 'acting' ? phase : kind === 'reboot' ? 'rebooting' : 'upgrading'),
  },
  { heading: 'DETAIL', cell: ({ detail }) => detail },
];

export async function readRun(session: Session): Promise<Run | null> {
  return unwrap(await session.api.GET('/api/v1/rolling-run')).body.run;
}

export function printPlan({ printer }: Session, run: Run): void {
  printer.table(run, run.steps, PLAN);
  const remarks = run.steps.flatMap(({ name, detail, notes, outages }) => [
    ...[detail ?? [], notes].flat().map((note) => `${name}: ${note}`),
    ...outages.map((outage) => `${name}: Outage, which needs --accept-outage. ${outage}`),
  ]);
  const target = run.kind === 'upgrade' ? [`Version: ${run.version ?? "the newest in the manager's apt sources"}`] : [];
  const obstacles = run.obstacles.map((obstacle) => `Cannot start: ${obstacle}`);
  const ending = run.packages.length === 0 ? 'Nothing was changed.' : 'No node was changed.';
  for (const line of [...target, ...remarks, ...obstacles, ending]) printer.note(safeText(line));
}

/** With `mustSucceed`, a run that has failed or was cancelled makes the command fail. */
export function printRun({ printer }: Session, run: Run, { mustSucceed = false } = {}): void {
  const { kind, state, isCancelling, failure } = run;
  printer.table(run, run.steps, progressColumns(run));
  const summary = `Rolling ${kind}: ${isCancelling ? 'cancelling' : state}.${failure === null ? '' : ` ${failure.message}`}`;
  if (mustSucceed && state !== 'succeeded') throw new OperationFailed(summary, inCliWords(failure ?? {}));
  printer.note(safeText(summary));
  if (failure !== null) printer.note(safeText(`→ ${inCliWords(failure)}`));
}

/** Prints the progress of a run until it ends. The run restarts the manager itself, so an outage of the API is expected. */
export async function followRun(session: Session, first: Run, limitSeconds: number): Promise<Run> {
  let run = first;
  let printed = '';
  const note = (line: string): void => {
    if (line !== printed) session.printer.note(safeText(line));
    printed = line;
  };
  for (let waitedMs = 0; run.state === 'running'; waitedMs += POLL_MS) {
    if (waitedMs >= limitSeconds * 1000) {
      const message = `The rolling ${run.kind} is still running after ${limitSeconds} s.`;
      throw new OperationFailed(message, 'directorate rolling status --wait', EXIT.stillRunning);
    }
    await session.sleep(POLL_MS);
    try {
      run = (await readRun(session)) ?? run;
      const step = run.steps.find(({ phase }) => phase !== 'done' && phase !== 'skipped');
      if (typeof step?.detail === 'string') note(`▸ ${step.name}: ${step.detail}`);
    } catch (error) {
      if (exitCodeOf(error) !== EXIT.unreachable) throw error;
      note('… The manager does not answer. The run continues when a manager is back.');
    }
  }
  return run;
}
