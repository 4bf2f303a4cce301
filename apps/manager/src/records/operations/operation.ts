import type { Remedy } from '#libs/errors';
import type { OperationActor } from '../../platform/actor/actor.js';

export const OPERATION_STATES = ['running', 'succeeded', 'failed', 'cancelled'] as const;
export type OperationState = (typeof OPERATION_STATES)[number];

export const STEP_STATES = ['pending', 'running', 'succeeded', 'failed', 'skipped'] as const;
export type StepState = (typeof STEP_STATES)[number];

/** Why an operation failed, with the same fields as an API error. */
export interface OperationFailure {
  readonly code: string;
  readonly message: string;
  readonly hint?: string | null;
  readonly remedy?: Remedy;
  /** What the owner of a site reads. Without it, the owner learns only what the code says. */
  readonly forOwner?: string;
}

export interface OperationSubject {
  readonly type: string;
  readonly id: string;
  readonly name: string;
}

export interface OperationStep {
  readonly name: string;
  readonly title: string;
  readonly state: StepState;
  readonly detail: string | null;
  /** The detail says only that the step went well. */
  readonly isRoutine?: boolean;
  readonly startedAt: Date | null;
  readonly finishedAt: Date | null;
}

export interface LogEntry {
  readonly line: string;
  /** What the activity of a site shows of this line, also to the site's owner. It names no node. */
  readonly note?: string | null | undefined;
  /** Every change has such a line. */
  readonly isRoutine?: boolean;
}

export interface OperationLogLine extends LogEntry {
  readonly at: Date;
}

/** A long-running task with its steps, progress and outcome. */
export interface Operation {
  readonly id: string;
  readonly kind: string;
  readonly title: string;
  readonly state: OperationState;
  readonly percent: number;
  readonly subject: OperationSubject | null;
  readonly actor: OperationActor;
  readonly steps: readonly OperationStep[];
  readonly log: readonly OperationLogLine[];
  readonly result: object | null;
  readonly error: OperationFailure | null;
  /** Work that is still pending although the operation succeeded. */
  readonly warning: string | null;
  readonly revision: number;
  readonly createdAt: Date;
  readonly updatedAt: Date;
  readonly finishedAt: Date | null;
}

export interface NewOperation {
  /** For example `virtual-service.create` or `node.add`. */
  readonly kind: string;
  readonly title: string;
  readonly subject?: OperationSubject;
  readonly actor: OperationActor;
  readonly steps: readonly { readonly name: string; readonly title: string }[];
}

/** Operation kinds that report their own progress instead of deriving it from their steps. */
const MEASURED: ReadonlySet<string> = new Set(['site.move', 'store.move']);
export const isMeasured = ({ kind }: Pick<Operation, 'kind'>): boolean => MEASURED.has(kind);

/** A secret result is stored encrypted, and only the request that started the operation gets it. */
export const isSecretResult = (result: object | null): result is { readonly encrypted: unknown } =>
  result !== null && 'encrypted' in result;

export const isFinished = (state: OperationState): boolean => state !== 'running';

/** Computes progress in whole percent. All steps have the same weight, and a running step counts as half done. */
export function percentOf(steps: readonly { readonly state: StepState }[]): number {
  if (steps.length === 0) return 0;
  const done = steps.reduce((sum, { state }) => sum + (state === 'pending' ? 0 : state === 'running' ? 0.5 : 1), 0);
  return Math.round((done / steps.length) * 100);
}
