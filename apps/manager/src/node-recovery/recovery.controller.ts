import { Body, Controller, HttpCode, Post, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import type { OperationAnswer } from '../changes/change-answers.js';
import { Operates } from '../changes/operates.js';
import { NodeAnswers } from '../nodes/core/node-answers.js';
import type { Actor } from '../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../platform/actor/auth.decorators.js';
import { ChangeQuery } from '../platform/http/bodies/change.dto.js';
import { IdParam } from '../platform/http/bodies/id-param.js';
import { PreferWait } from '../platform/http/headers/prefer.js';
import { Creates } from '../platform/http/openapi.js';
import { Recoveries } from './recoveries.service.js';
import { RecoverNode, RecoveryPlanView } from './recovery.dto.js';

@ApiTags('nodes')
@RequireScope('cluster:write')
@Controller('api/v1/nodes/:id/recovery')
export class RecoveryController {
  constructor(
    private readonly recoveries: Recoveries,
    private readonly answers: NodeAnswers,
  ) {}

  /** Gives the node the stores and services of removed nodes, and restores their data. Repeat it to continue. */
  @Post()
  @HttpCode(202)
  @Creates('not-found', 'node-unreachable', 'node-busy', 'capacity')
  @Operates(RecoveryPlanView)
  async recover(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() request: RecoverNode,
    @Query() { dryRun }: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<RecoveryPlanView>> {
    const { operationId, plan } = await this.recoveries.begin(actor, id, request, dryRun);
    if (dryRun) return { ...this.answers.dryRun<RecoveryPlanView>(reply), object: plan };
    return this.answers.give(reply, operationId, { waitSeconds, view: () => Promise.resolve(plan) });
  }
}
