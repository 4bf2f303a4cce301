import { Injectable } from '@nestjs/common';
import type { FastifyReply } from 'fastify';
import { announceOperation } from '../../changes/change-answers.js';
import { toOperationView } from '../../records/operations/operation.dto.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { titleOf } from '../../sites/core/site-views.js';
import type { SiteMovesView } from './move.dto.js';
import type { BegunMoves } from './moves.service.js';

/** Builds the response to a move request: 202 with the operation, or 200 with only the estimate for a dry run. */
@Injectable()
export class MoveAnswers {
  constructor(private readonly operations: OperationsService) {}

  async give(
    reply: FastifyReply,
    { operationId, moves, left, neededBytes, freeBytes, seconds: total }: BegunMoves,
    waitSeconds: number,
  ): Promise<SiteMovesView> {
    void reply.header('x-changed', String(operationId !== null));
    const operation = operationId === null ? null : await this.operations.waitFor(operationId, waitSeconds * 1000);
    if (operation === null) void reply.status(200).header('x-dry-run', 'true');
    else announceOperation(reply, operation, { waitSeconds });
    return {
      operation: operation === null ? null : toOperationView(operation),
      items: moves.map(({ site, from, bytes, files, isSizeKnown, seconds, pauseSeconds, isPauseMeasured }) => ({
        id: site.id,
        name: site.name,
        title: titleOf(site),
        from: from.name,
        bytes,
        files,
        isSizeKnown,
        seconds,
        pauseSeconds,
        isPauseMeasured,
      })),
      left: left.map(({ site, reason }) => ({ id: site.id, name: site.name, reason })),
      neededBytes,
      freeBytes,
      seconds: total,
    };
  }
}
