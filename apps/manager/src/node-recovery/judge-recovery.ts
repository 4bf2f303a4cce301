import type { ReportingNode } from '../fleet/node-reports/reports.js';
import type { MailCondition } from '../mail/status/mail-conditions.js';
import { isQueueHeld, type Recovery } from './model/recovery.js';

export type Ending = Partial<Pick<Recovery, 'items' | 'isInUse' | 'failure' | 'warning'>>;

/** Only `waiting` has a time limit, because a restore takes as long as its data needs. */
export type Verdict =
  | { readonly state: 'waiting' | 'restoring'; readonly detail: string }
  | { readonly state: 'ended'; readonly detail: string; readonly ending: Ending };

export const failWith = (detail: string): Verdict => ({ state: 'ended', detail, ending: { failure: detail } });

/** Judges the recovery of a store or a database service by the report of its node. */
export function judgeRestore({ id, operationId, items, isInUse }: Recovery, node: ReportingNode): Verdict {
  if (node.report === null) return { state: 'waiting', detail: node.silence };
  const seen = node.report.recoveries?.find((one) => one.id === id && one.attemptId === operationId);
  if (seen === undefined) return { state: 'waiting', detail: `${node.name} has not begun yet.` };
  const { state, detail, warning = null } = seen;
  if (state === 'failed') return failWith(detail);
  if (state !== 'done') return { state, detail };
  const failedNames = new Set(seen.failedNames);
  const left = items.filter(({ name }) => failedNames.has(name));
  const failure = left.length === 0 ? null : detail;
  return {
    state: 'ended',
    detail,
    ending: { items: left, isInUse: isInUse || left.length < items.length, failure, warning },
  };
}

export function judgeMail(mail: MailCondition | null, all: readonly Recovery[]): Verdict {
  if (mail === null) return { state: 'ended', detail: 'The mail service was removed.', ending: {} };
  if (mail.holder !== null) return { state: 'ended', detail: `${mail.holder.name} serves mail.`, ending: {} };
  if (isQueueHeld(all.filter(({ phase }) => phase === 'running')))
    return { state: 'restoring', detail: 'The mail queue is being restored.' };
  return isQueueHeld(all) ? failWith('Its store was not restored.') : { state: 'waiting', detail: mail.reason };
}
