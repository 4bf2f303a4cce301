import { networkInterfaces } from 'node:os';
import { ApiProblem, type Schemas, unwrap } from '#libs/api-client';
import { readCliConfig, writeCliConfig } from '#libs/config';
import { isInNetwork } from '#libs/domain';
import { OVERLAY_DEVICE, OVERLAY_PREFIX_LENGTHS } from '#libs/net';
import { type ChangeOptions, isAwaited, secondsOf } from '../../change.js';
import { EXIT, OperationFailed } from '../../exit-codes.js';
import { safeText } from '../../output/table.js';
import type { Session } from '../../session.js';
import { inCliWords } from '../../cli-words.js';

type Run = Schemas['HaRunView'];

const POLL_MS = 2000;

/** Makes the command fail if the run could not start. */
export function printHaPlan({ printer }: Session, run: Run): void {
  if (run.network !== undefined) printer.note(safeText(run.network));
  printer.table(run, run.steps, [
    { heading: 'STEP', cell: ({ title }) => title },
    { heading: 'IMPACT', cell: ({ impact }) => impact },
  ]);
  const warnings = run.warnings.map((warning) => `Warning, which needs --accept-warnings: ${warning}`);
  for (const line of [...run.notes, ...warnings, 'Nothing was changed.']) printer.note(safeText(line));
  if (run.obstacles.length > 0)
    throw new OperationFailed(`The run cannot start. ${run.obstacles.join(' ')}`, undefined, EXIT.refused);
}

/** With `--wait`, follows the run first, and makes the command fail unless the run succeeds. */
export async function reportHaRun(session: Session, started: Run, options: ChangeOptions): Promise<void> {
  const { printer } = session;
  const limitSeconds = typeof options.wait === 'string' ? secondsOf(options.wait) : Infinity;
  const run = isAwaited(options) ? await follow(session, started, limitSeconds) : started;
  printer.table(run, run.steps, [
    { heading: 'STEP', cell: ({ title }) => title },
    { heading: 'STATE', cell: ({ state }) => state },
    { heading: 'DETAIL', cell: ({ detail }) => detail },
  ]);
  for (const note of run.notes) printer.note(safeText(note));
  saveManagerAddress(session, run);
  const summary = `${run.title}: ${run.state}. ${run.failure?.message ?? ''}`.trim();
  if (isAwaited(options) && run.state === 'running')
    throw new OperationFailed(summary, 'directorate ha status --wait', EXIT.stillRunning);
  if (isAwaited(options) && run.state !== 'succeeded')
    throw new OperationFailed(summary, inCliWords(run.failure ?? {}));
  printer.note(safeText(summary));
  if (run.failure !== null) printer.note(safeText(`→ ${inCliWords(run.failure)}`));
}

const withHost = (url: string, address: string): string =>
  Object.assign(new URL(url), { hostname: address.includes(':') ? `[${address}]` : address }).origin;

/** A node has the virtual IP on a device of its own, so it cannot reach another node's manager at that address. */
function chooseManagerAddress({ to, internal }: Schemas['HaManagerMoveView']): string {
  if (internal === undefined) return to;
  const own = networkInterfaces()[OVERLAY_DEVICE] ?? [];
  return own.some(({ address }) => isInNetwork(address, internal, OVERLAY_PREFIX_LENGTHS.ipv4)) ? internal : to;
}

/** Points the saved login to the pair's address, because the first server's own address does not fail over. */
function saveManagerAddress({ config, printer }: Session, { managerMove }: Run): void {
  if (managerMove?.isDone !== true) return;
  printer.note(safeText(`The panel and the API are now at ${managerMove.to}.`));
  const { file, url, token, caFile } = readCliConfig({ DIRECTORATE_CLI_CONFIG: config.file });
  if (
    url?.startsWith('https:') === true &&
    url === config.url &&
    withHost(url, managerMove.from) === new URL(url).origin
  )
    writeCliConfig(file, { url: withHost(url, chooseManagerAddress(managerMove)), token, caFile });
}

/** Prints the progress until the run ends or the time is up. While the manager is silent, both of its addresses are tried. */
async function follow(session: Session, started: Run, limitSeconds: number): Promise<Run> {
  const { url, token } = session.config;
  // Only TLS proves that the host at the new address is the manager, and may get the token.
  const connectToNewAddress = (): Session['api'] =>
    started.managerMove !== null && url?.startsWith('https:') === true
      ? session.connect(token, withHost(url, chooseManagerAddress(started.managerMove)))
      : session.api;
  let { api } = session;
  let [run, printed] = [started, ''];
  for (const deadline = Date.now() + limitSeconds * 1000; run.state === 'running' && Date.now() < deadline;) {
    await session.sleep(POLL_MS);
    let line = '… The manager does not answer. The run continues when a manager is back.';
    try {
      run = unwrap(await api.GET('/api/v1/high-availability')).body.run ?? run;
      line = describeCurrentStep(run) ?? printed;
    } catch (error) {
      if (error instanceof ApiProblem && error.status < 500) throw error;
      api = api === session.api ? connectToNewAddress() : session.api;
    }
    if (line !== printed) session.printer.note(safeText(line));
    printed = line;
  }
  return run;
}

function describeCurrentStep({ steps }: Run): string | undefined {
  const index = steps.findIndex(({ state }) => state === 'running');
  const step = steps[index];
  return step && `▸ ${index + 1}/${steps.length} ${step.title}. ${step.detail}`.trim();
}
