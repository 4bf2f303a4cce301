import type { Command } from 'commander';
import { type Schemas, unwrap } from '#libs/api-client';
import { changeQuery, type ChangeOptions, idempotent, isAwaited, secondsOf } from '../../change.js';
import { commaList, duration } from '../../options.js';
import type { Session, SessionOf } from '../../session.js';
import { nodeIdOf } from '../nodes/nodes.js';
import { followRun, printPlan, printRun, readRun } from './rolling-progress.js';
import { uploadPackages } from './upload-packages.js';

type Run = Schemas['RollingRunView'];
type Terms = Omit<Schemas['ResumeRollingRun'], 'skip'>;

interface TermOptions extends ChangeOptions {
  readonly acceptOutage?: boolean;
  readonly manual?: boolean;
  readonly cutConnections?: boolean;
  readonly drainTimeout?: number;
  readonly stepTimeout?: number;
  readonly settle?: number;
}

interface StartOptions extends TermOptions {
  readonly nodes?: readonly string[];
  readonly toVersion?: string;
}

const WAIT = ['--wait [seconds]', 'follow the run until it ends, also while the manager restarts'] as const;

/** Adds `rolling reboot | upgrade | status | cancel | resume`. */
export function addRolling(program: Command, sessionOf: SessionOf): void {
  const noun = program.command('rolling').description('reboot or upgrade nodes one at a time');

  const addStart = (kind: Run['kind'], description: string): Command =>
    withTerms(noun.command(kind))
      .description(description)
      .option('--nodes <names>', 'comma-separated nodes (default: all)', commaList)
      .option('--dry-run', 'show the order, what moves and what would be lost, without starting');
  addStart('reboot', 'drain and reboot one node after another, standbys first').action(
    (options: StartOptions, command: Command) => start(sessionOf(command), 'reboot', [], options),
  );
  addStart('upgrade', 'upgrade the Directorate packages on one node after another, managers first')
    .argument('[packages...]', "the .deb files of the new release (default: those in each node's apt sources)")
    .option(
      '--to-version <version>',
      "the version to install (default: that of the files, or the newest in the manager's apt sources)",
    )
    .action((files: string[], options: StartOptions, command: Command) =>
      start(sessionOf(command), 'upgrade', files, options),
    );

  noun
    .command('status')
    .description('show the current or latest run')
    .option(...WAIT)
    .action(async (options: ChangeOptions, command: Command) => {
      const session = sessionOf(command);
      const run = await readRun(session);
      if (run === null) session.printer.text('No rolling reboot or upgrade has been started.', { run });
      else await report(session, run, options);
    });

  noun
    .command('cancel')
    .description('stop the run; a node that is already rebooting or upgrading is finished first')
    .option(...WAIT)
    .action(async (options: ChangeOptions, command: Command) => {
      const session = sessionOf(command);
      const answer = await session.api.POST('/api/v1/rolling-run/cancel', { params: { header: idempotent() } });
      const { object } = unwrap(answer).body;
      if (object !== null)
        printRun(session, isAwaited(options) ? await followRun(session, object, limitOf(options)) : object);
    });

  withTerms(noun.command('resume'))
    .description('continue a run that has failed or was cancelled')
    .option('--skip', 'leave the node at which the run stopped as it is, and continue with the next')
    .action(async (options: TermOptions & { readonly skip?: boolean }, command: Command) => {
      const session = sessionOf(command);
      const body = { ...termsOf(options), ...(options.skip === true ? { skip: true } : {}) };
      const answer = await session.api.POST('/api/v1/rolling-run/resume', { params: { header: idempotent() }, body });
      await report(session, unwrap(answer).body.object, options);
    });
}

async function start(
  session: Session,
  kind: Run['kind'],
  files: readonly string[],
  options: StartOptions,
): Promise<void> {
  // "--wait FILE" would take the file for a number of seconds, which must be noticed before the run starts.
  limitOf(options);
  const { nodes, toVersion: version } = options;
  const nodeIds = await Promise.all((nodes ?? []).map((name) => nodeIdOf(session, name)));
  const body = {
    kind,
    ...termsOf(options),
    ...(nodes === undefined ? {} : { nodeIds }),
    ...(version === undefined ? {} : { version }),
    ...(files.length === 0 ? {} : { packageIds: await uploadPackages(session, files) }),
  };
  const params = { header: idempotent(), query: changeQuery(options) };
  const { object } = unwrap(await session.api.POST('/api/v1/rolling-run', { params, body })).body;
  if (options.dryRun === true && object !== null) printPlan(session, object);
  else await report(session, object, options);
}

async function report(session: Session, started: Run | null, options: ChangeOptions): Promise<void> {
  if (started === null) return;
  const run = isAwaited(options) ? await followRun(session, started, limitOf(options)) : started;
  printRun(session, run, { mustSucceed: isAwaited(options) });
}

/** A run may take hours, so `--wait` has no limit unless one is given. */
const limitOf = ({ wait }: ChangeOptions): number => (typeof wait === 'string' ? secondsOf(wait) : Infinity);

function withTerms(command: Command): Command {
  return command
    .option(...WAIT)
    .option('--accept-outage', 'continue although the cluster cannot spare a node')
    .option('--manual', 'only prepare each node, and wait for you to reboot or upgrade it')
    .option('--drain-timeout <time>', 'how long to wait for connections to end (default: 20m)', duration)
    .option('--cut-connections', 'continue when connections outlast the drain timeout')
    .option('--step-timeout <time>', 'how long to wait for anything else, such as a boot (default: 20m)', duration)
    .option('--settle <time>', 'how long a node must stay healthy before the next one (default: 15s)', duration);
}

function termsOf({ acceptOutage, manual, cutConnections, drainTimeout, stepTimeout, settle }: TermOptions): Terms {
  return {
    ...(acceptOutage === undefined ? {} : { acceptOutage }),
    ...(manual === undefined ? {} : { manual }),
    ...(cutConnections === undefined ? {} : { cutConnections }),
    ...(drainTimeout === undefined ? {} : { drainSeconds: drainTimeout }),
    ...(stepTimeout === undefined ? {} : { timeoutSeconds: stepTimeout }),
    ...(settle === undefined ? {} : { settleSeconds: settle }),
  };
}
