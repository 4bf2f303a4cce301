import { Injectable } from '@nestjs/common';
import type { FastifyReply } from 'fastify';
import type { Advice, Remedy } from '#libs/errors';
import { etagOf } from '../platform/http/headers/etag.js';
import { isFinished, type Operation } from '../records/operations/operation.js';
import { type OperationView, toOperationView } from '../records/operations/operation.dto.js';
import { OperationsService } from '../records/operations/operations.service.js';
import { type ImpactView, type MachinePlanView, toImpactView, toPlanView } from './change.dto.js';
import type { ChangeResult } from './changes.service.js';

/** The response to a change that nodes have to apply. */
export interface OperationAnswer<V> {
  readonly operation: OperationView | null;
  readonly object: V | null;
  readonly plan: MachinePlanView[] | null;
  /** The affected services and servers. Null if the change cannot affect any service. */
  readonly impact: ImpactView | null;
  /** The configuration revision that the change created. */
  readonly revision: number | null;
  /** False if everything was already as requested. */
  readonly changed?: boolean;
  /** A suggested next step, if there is one. */
  readonly hint?: string;
  readonly remedy?: Remedy;
}

/** A suggested next step for the user who made a change, or null. */
export type Hint = Advice | string | null | Promise<string | null>;

export interface AnswerTerms<T, V> {
  readonly waitSeconds: number;
  readonly isCreation?: boolean;
  /** Reads the API view of the object after the wait. Returns null if the object was deleted. */
  readonly view: (object: T) => Promise<V | null>;
  /** Returns advice for the user who made the change, or null. */
  readonly hint?: (object: T) => Hint;
}

const RETRY_SECONDS = '1';

function describeTrial({ trialSeconds, revision }: ChangeResult<unknown>): string | null {
  if (trialSeconds === undefined) return null;
  return `This change could lock you out, so it is rolled back in ${trialSeconds} s unless you confirm it: in the panel, or with "directorate revisions confirm ${revision}".`;
}

/** Sets the status and headers that show whether the operation finished within the wait, and where to poll if not. */
export function announceOperation(
  reply: FastifyReply,
  { id, state }: Pick<Operation, 'id' | 'state'>,
  { waitSeconds, isCreation }: { readonly waitSeconds: number; readonly isCreation?: boolean | undefined },
): void {
  const isDone = waitSeconds > 0 && isFinished(state);
  void reply.status(isDone ? (isCreation === true ? 201 : 200) : 202);
  void reply.header('location', `/api/v1/operations/${id}`);
  if (waitSeconds > 0) void reply.header('preference-applied', `wait=${waitSeconds}`);
  if (!isDone) void reply.header('retry-after', RETRY_SECONDS);
}

/**
 * Builds the response to a change: 202 while its operation is running, 200 or 201 if the operation finished within
 * `Prefer: wait`, and 200 with the plan for a dry run.
 */
@Injectable()
export class ChangeAnswers {
  constructor(private readonly operations: OperationsService) {}

  async respond<T extends { revision: number }, V>(
    reply: FastifyReply,
    result: ChangeResult<T>,
    terms: AnswerTerms<T, V>,
  ): Promise<OperationAnswer<V>> {
    void reply.header('x-changed', String(result.isChanged));
    const { operation, revision, isChanged: changed } = result;
    const advice = describeTrial(result) ?? (await terms.hint?.(result.object)) ?? null;
    const hint = typeof advice === 'string' ? { hint: advice } : advice;
    const impact = result.impact === null ? null : toImpactView(result.impact);
    if (operation === null) {
      void reply.status(200).header('x-dry-run', 'true');
      return {
        operation: null,
        object: await terms.view(result.object),
        plan: toPlanView(result.plan ?? []),
        impact,
        revision,
        changed,
        ...hint,
      };
    }
    const shown =
      terms.waitSeconds === 0 ? operation : await this.operations.waitFor(operation.id, terms.waitSeconds * 1000);
    announceOperation(reply, shown, terms);
    const object = await terms.view(result.object);
    if (object !== null) void reply.header('etag', etagOf(result.object.revision));
    return { operation: toOperationView(shown), object, plan: null, impact, revision, changed, ...hint };
  }
}
