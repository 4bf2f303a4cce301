import type { Command } from 'commander';
import { randomUUID } from 'node:crypto';
import type { Schemas } from '#libs/api-client';
import { inCliWords } from './cli-words.js';
import type { Session } from './session.js';
import { UsageError } from './exit-codes.js';
import { wholeNumber } from './options.js';
import { safeText } from './output/table.js';

/** The response to every request that changes something. */
export interface ChangeAnswer {
  readonly operation: Schemas['OperationView'] | null;
  readonly object?: unknown;
  readonly plan?: readonly Schemas['MachinePlanView'][] | null;
  readonly revision?: number | null;
  readonly changed?: boolean;
  readonly hint?: string;
  readonly remedy?: readonly Schemas['RemedyPartView'][];
}

export interface ChangeOptions {
  readonly wait?: boolean | string;
  readonly dryRun?: boolean;
}

const WAIT_SECONDS = 300;

export const WAIT_OPTION = [
  '--wait [seconds]',
  `wait for the operation to finish (default timeout: ${WAIT_SECONDS} s)`,
] as const;

/** Adds the options that every change has. */
export function asChange(command: Command): Command {
  return command
    .option(...WAIT_OPTION)
    .option('--dry-run', 'validate the change and show the planned steps without applying them');
}

/** Builds the query parameters of a change. */
export const changeQuery = ({ dryRun }: ChangeOptions): { dryRun?: boolean } => (dryRun === true ? { dryRun } : {});

export interface ControlledOptions extends ChangeOptions {
  readonly confirmWithin?: number;
  readonly confirmBlastRadius?: boolean;
  readonly ignoreAddressConflicts?: boolean;
}

/** Adds the options of changes that create a revision and can be rolled back. */
export function asControlledChange(command: Command): Command {
  return asChange(command)
    .option(
      '--confirm-within <seconds>',
      'roll back automatically unless "revisions confirm" is run within this time',
      wholeNumber,
    )
    .option('--confirm-blast-radius', "allow the change to affect more services and servers than the cluster's limit")
    .option('--ignore-address-conflicts', 'add new virtual IPs even if another host already answers for them');
}

interface ControlledQuery {
  readonly dryRun?: boolean;
  readonly confirmWithinSeconds?: number;
  readonly confirmBlastRadius?: boolean;
  readonly insistOnAddresses?: boolean;
}

/** Builds the query parameters of a change that creates a revision. */
export const controlledQuery = ({
  dryRun,
  confirmWithin,
  confirmBlastRadius,
  ignoreAddressConflicts: insistOnAddresses,
}: ControlledOptions): ControlledQuery => ({
  ...(dryRun === true ? { dryRun } : {}),
  ...(confirmWithin === undefined ? {} : { confirmWithinSeconds: confirmWithin }),
  ...(confirmBlastRadius === true ? { confirmBlastRadius } : {}),
  ...(insistOnAddresses === true ? { insistOnAddresses } : {}),
});

/** A new idempotency key, so that a retransmitted request takes effect only once. */
export const idempotent = (): { 'Idempotency-Key': string } => ({ 'Idempotency-Key': randomUUID() });

/**
 * Prints the plan of a dry run, or the operation of a real change. With `--wait`, it first waits until the operation
 * ends or `isReached` returns true.
 */
export async function reportChange(
  session: Session,
  answer: ChangeAnswer,
  options: ChangeOptions,
  isReached?: () => Promise<boolean>,
): Promise<Schemas['OperationView'] | null> {
  const { printer } = session;
  if (answer.operation === null) {
    const items = (answer.plan ?? []).flatMap(({ name, steps }) => steps.map((step) => ({ machine: name, ...step })));
    if (items.length === 0) printer.text('No node would need any changes.', { items });
    else
      printer.list({ items }, [
        { heading: 'NODE', cell: ({ machine }) => machine },
        { heading: 'STEP', cell: ({ command }) => command },
        { heading: 'REASON', cell: ({ reason }) => reason },
      ]);
    printer.note('Nothing was changed.');
    return null;
  }
  const operation = isAwaited(options)
    ? await session.follow(answer.operation, secondsOf(options.wait ?? true), { isReached, isBrief: printer.isBrief })
    : answer.operation;
  const { id, title, state } = operation;
  const { revision = null } = answer;
  const result = { ...answer, operation };
  if (printer.isBrief) printer.summary(result, describeOutcome(operation, revision));
  else printer.object(result, { operation: id, title, state, ...(revision === null ? {} : { revision }) });
  if (answer.changed === false && answer.plan === null) printer.note('No change was needed.');
  if (answer.hint !== undefined) printer.note(`→ ${inCliWords(answer)}`);
  return operation;
}

/** The id is needed only to follow an operation that has not succeeded yet. */
export function describeOutcome({ id, title, state }: Schemas['OperationView'], revision: number | null): string {
  const references = [
    ...(revision === null ? [] : [`revision ${revision}`]),
    ...(state === 'succeeded' ? [] : [`operation ${id}`]),
  ];
  return safeText(`${title}: ${state}${references.length === 0 ? '' : ` (${references.join(', ')})`}.`);
}

/** Like `reportChange`, but also prints the hint in a dry run, because the hint describes the expected effect. */
export async function reportChangeWithHint(
  session: Session,
  answer: ChangeAnswer,
  options: ChangeOptions,
): Promise<void> {
  if (answer.operation === null && answer.hint !== undefined) session.printer.note(answer.hint);
  await reportChange(session, answer, options);
}

/** Whether `--wait` was given. */
export const isAwaited = ({ wait }: ChangeOptions): boolean => wait !== undefined && wait !== false;

/** Prints the result of a change that completes immediately, so that `--wait` has no effect. */
export function reportStoredChange(session: Session, answer: unknown, options: ChangeOptions, done?: string): void {
  if (done === undefined) session.printer.object(answer);
  if (options.dryRun === true) session.printer.note('Nothing was changed.');
  else if (done !== undefined) session.printer.note(done);
}

/** Like `reportStoredChange`, for a response that has nothing new for the user, such as a secret. */
export function reportSaved(session: Session, answer: unknown, options: ChangeOptions, what: string): void {
  if (session.printer.isBrief && options.dryRun !== true) session.printer.summary(answer, safeText(`Saved ${what}.`));
  else reportStoredChange(session, answer, options);
}

/** Reports an action that is complete at once. `-o wide` shows the whole object instead. */
export function reportDone({ printer }: Session, answer: unknown, sentence: string): void {
  if (printer.isBrief) printer.summary(answer, safeText(sentence));
  else printer.object(answer);
}

/** Returns the timeout of `--wait` in seconds. */
export function secondsOf(wait: boolean | string): number {
  if (typeof wait === 'boolean') return WAIT_SECONDS;
  const seconds = Number(wait);
  if (!Number.isFinite(seconds) || seconds < 0 || wait.trim() === '') {
    throw new UsageError(`--wait expects a number of seconds, not ${JSON.stringify(wait)}.`);
  }
  return seconds;
}
