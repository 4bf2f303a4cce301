import { Controller, Get, HttpCode, Post, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { ChangeAnswers, type OperationAnswer } from '../../changes/change-answers.js';
import { ChangesService } from '../../changes/changes.service.js';
import { Operates } from '../../changes/operates.js';
import { type Actor, mayDo } from '../../platform/actor/actor.js';
import { CurrentActor, GrantedBy, RequireScope } from '../../platform/actor/auth.decorators.js';
import { objectName } from '../../platform/actor/granted-object.js';
import { Transactor } from '../../platform/database/transactor.js';
import { ChangeQuery } from '../../platform/http/bodies/change.dto.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { PreferWait } from '../../platform/http/headers/prefer.js';
import { Creates, Refuses, Shows } from '../../platform/http/openapi.js';
import { OwningSiteOfRequest } from '../objects/owning-site.js';
import { cronJobApi, CronRunsView } from './cron-job.dto.js';
import { CronJobs } from './cron-jobs.service.js';
import { readRuns } from './cron-runs.js';

@ApiTags('sites')
@GrantedBy(OwningSiteOfRequest)
@Controller('api/v1/cron-jobs/:id')
export class CronRunsController {
  constructor(
    private readonly jobs: CronJobs,
    private readonly transactor: Transactor,
    private readonly changes: ChangesService,
    private readonly answers: ChangeAnswers,
  ) {}

  /** Lists the last 20 runs of a cron job. */
  @Get('runs')
  @RequireScope('sites:read')
  @Shows(CronRunsView)
  @Refuses('not-found')
  async list(@CurrentActor() actor: Actor, @IdParam() id: string): Promise<CronRunsView> {
    const { siteId } = await this.jobs.get(id);
    const runs = await readRuns(this.transactor.reader, id);
    // Output can contain the site's data, and every viewer may read the configuration of all sites.
    const mayReadOutput = mayDo(actor, 'sites:write', objectName('site', siteId));
    if (!mayReadOutput) for (const run of runs) run.output = null;
    return { items: runs };
  }

  /**
   * Runs a cron job now, even if it is disabled. The operation ends when the nodes have the request; the run then appears
   * in the list of runs.
   */
  @Post('runs')
  @RequireScope('sites:write')
  @HttpCode(202)
  @Creates('not-found')
  @Operates(cronJobApi.bodies.view)
  async request(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Query() query: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<object>> {
    const result = await this.changes.apply(this.jobs.runRequest(actor, id, query));
    return this.answers.respond(reply, result, { waitSeconds, view: (job) => this.jobs.view(job) });
  }

  /**
   * Stops the run in progress, and the background processes of earlier runs, with SIGTERM and 5 s later with SIGKILL.
   * The operation ends when they have exited. The job's later runs take place as usual.
   */
  @Post('stop')
  @RequireScope('sites:write')
  @HttpCode(202)
  @Creates('not-found')
  @Operates(cronJobApi.bodies.view)
  async stop(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Query() query: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<object>> {
    const result = await this.changes.apply(this.jobs.stopRequest(actor, id, query));
    return this.answers.respond(reply, result, { waitSeconds, view: (job) => this.jobs.view(job) });
  }
}
