import { Injectable } from '@nestjs/common';
import type { FastifyReply } from 'fastify';
import type { OperationAnswer } from '../../changes/change-answers.js';
import { isFinished, type Operation } from '../../records/operations/operation.js';
import { toOperationView } from '../../records/operations/operation.dto.js';
import { OperationsService } from '../../records/operations/operations.service.js';

export interface NodeAnswerTerms<V> {
  readonly waitSeconds: number;
  readonly isCreation?: boolean;
  /**
   * Loads the object for the response, after the request has finished waiting for the operation. Returns null if the
   * object does not exist yet, or no longer exists.
   */
  readonly view: (operation: Operation) => Promise<V | null>;
}

/**
 * Builds the responses to node requests whose work continues in the background. They have the same format as the
 * responses to configuration changes.
 */
@Injectable()
export class NodeAnswers {
  constructor(private readonly operations: OperationsService) {}

  /** The response to a dry run that found no problem. */
  dryRun<V>(reply: FastifyReply): OperationAnswer<V> {
    void reply.status(200).header('x-dry-run', 'true').header('x-changed', 'true');
    return { operation: null, object: null, plan: [], impact: null, revision: null };
  }

  async give<V>(reply: FastifyReply, operationId: string, terms: NodeAnswerTerms<V>): Promise<OperationAnswer<V>> {
    const { waitSeconds } = terms;
    const operation = await this.operations.waitFor(operationId, waitSeconds * 1000);
    const isDone = waitSeconds > 0 && isFinished(operation.state);
    void reply.status(isDone ? (terms.isCreation === true ? 201 : 200) : 202);
    void reply.header('location', `/api/v1/operations/${operationId}`).header('x-changed', 'true');
    if (waitSeconds > 0) void reply.header('preference-applied', `wait=${waitSeconds}`);
    if (!isDone) void reply.header('retry-after', '1');
    return {
      operation: toOperationView(operation),
      object: await terms.view(operation),
      plan: null,
      impact: null,
      revision: null,
    };
  }
}
