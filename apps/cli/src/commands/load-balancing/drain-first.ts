import { Option, type Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { controlledQuery, idempotent, reportChange, type ControlledOptions } from '../../change.js';
import { UsageError } from '../../exit-codes.js';
import { wholeNumber } from '../../options.js';
import type { Session } from '../../session.js';

export interface DrainFirstOptions extends ControlledOptions {
  readonly drain?: boolean;
  readonly deadline?: number;
  readonly onDeadline?: Schemas['OnDeadline'];
}

/** Adds the options that delay a deletion until all connections have ended. */
export function asDrainFirst(command: Command): Command {
  return command
    .option('--drain', 'drain first, and delete when the connections have ended; undo with "drains cancel"')
    .option(
      '--deadline <seconds>',
      'with --drain: how long to wait for connections to end (default: no limit)',
      wholeNumber,
    )
    .addOption(
      new Option('--on-deadline <what>', 'with --drain: what to do at the deadline').choices([
        'stop',
        'force',
        'give-up',
      ]),
    );
}

/** Starts a drain that deletes its subject when it completes. */
export async function drainThenDelete(
  session: Session,
  subject: Schemas['DrainSubjectSpec'],
  options: DrainFirstOptions,
): Promise<void> {
  const { deadline, onDeadline, confirmWithin } = options;
  if (confirmWithin !== undefined) throw new UsageError('--confirm-within cannot be used with --drain.');
  const body = {
    subject,
    thenDelete: true,
    ...(deadline === undefined ? {} : { deadlineSeconds: deadline }),
    ...(onDeadline === undefined ? {} : { onDeadline }),
  };
  const params = { header: idempotent(), query: controlledQuery(options) };
  await reportChange(session, unwrap(await session.api.POST('/api/v1/drains', { params, body })).body, options);
}

/** Rejects options that are valid only with `--drain`. */
export function assertNoDrainOptions({ deadline, onDeadline }: DrainFirstOptions): void {
  if (deadline === undefined && onDeadline === undefined) return;
  throw new UsageError('--deadline and --on-deadline require --drain.');
}
