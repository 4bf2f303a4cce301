import { Body, Controller, Get, HttpCode, Post, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import type { Actor } from '../../../platform/actor/actor.js';
import { CurrentActor, OpenToCustomers, RequireScope } from '../../../platform/actor/auth.decorators.js';
import { announceOperation, type OperationAnswer } from '../../../changes/change-answers.js';
import { assertMayFollow } from '../../../platform/actor/customers.js';
import { IdParam } from '../../../platform/http/bodies/id-param.js';
import { Creates, Refuses, Shows } from '../../../platform/http/openapi.js';
import { Operates } from '../../../changes/operates.js';
import { PreferWait } from '../../../platform/http/headers/prefer.js';
import { toOperationView } from '../../../records/operations/operation.dto.js';
import { CheckTrialView, TryChecks } from './check-trial.dto.js';
import { CheckTrials } from './check-trials.service.js';
import { TrialReports } from './trial-reports.js';

@ApiTags('check-trials')
@RequireScope('services:read')
@Controller('api/v1/check-trials')
export class CheckTrialsController {
  constructor(
    private readonly trials: CheckTrials,
    private readonly reports: TrialReports,
  ) {}

  /** Runs a service's checks once from a director, without changing anything. The service need not exist. */
  @Post()
  @RequireScope('services:write')
  @HttpCode(202)
  @Creates('node-busy', 'node-unreachable')
  @Operates(CheckTrialView, 'creation')
  async create(
    @CurrentActor() actor: Actor,
    @Body() input: TryChecks,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<CheckTrialView>> {
    const id = await this.trials.begin(actor, input);
    const { operation, view } = await this.reports.waitForReport(id, waitSeconds);
    void reply.header('x-changed', 'false');
    announceOperation(reply, operation, { waitSeconds, isCreation: true });
    return { operation: toOperationView(operation), object: view, plan: null, impact: null, revision: null };
  }

  /** Shows the results of a trial so far. The id of a trial is the id of its operation. */
  @Get(':id')
  @OpenToCustomers()
  @Shows(CheckTrialView)
  @Refuses('not-found')
  async get(@CurrentActor() actor: Actor, @IdParam() id: string): Promise<CheckTrialView> {
    const { operation, view } = await this.reports.readReport(id);
    assertMayFollow(actor, operation);
    return view;
  }
}
