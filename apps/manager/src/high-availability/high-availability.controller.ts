import { Body, Controller, Get, HttpCode, Post, Query } from '@nestjs/common';
import { ApiOkResponse, ApiTags } from '@nestjs/swagger';
import type { Actor } from '../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../platform/actor/auth.decorators.js';
import { ChangeQuery } from '../platform/http/bodies/change.dto.js';
import { Creates, Refuses } from '../platform/http/openapi.js';
import { ResumeHaRun, StartHaRun } from './api/ha-request.dto.js';
import { HaRequirementsView, HaRunView, LatestHaRunView, toHaRunView, toRequirementsView } from './api/ha-run.dto.js';
import { FactsReader } from './facts.reader.js';
import { HaRunRepository } from './ha-run.repository.js';
import { HaRunsService } from './ha-runs.service.js';

@ApiTags('redundancy')
@RequireScope('cluster:read')
@Controller('api/v1/high-availability')
export class HighAvailabilityController {
  constructor(
    private readonly runs: HaRunRepository,
    private readonly service: HaRunsService,
    private readonly facts: FactsReader,
  ) {}

  /** Shows the progress of the current or latest run. */
  @Get()
  @ApiOkResponse({ type: LatestHaRunView, description: 'The run.' })
  @Refuses()
  async get(): Promise<LatestHaRunView> {
    const run = await this.runs.find();
    return { run: run && toHaRunView(run) };
  }

  /** Shows what a new run needs to be given. */
  @Get('requirements')
  @ApiOkResponse({ type: HaRequirementsView, description: 'The requirements.' })
  @Refuses()
  async requirements(): Promise<HaRequirementsView> {
    return toRequirementsView(await this.facts.read(), await this.runs.find());
  }

  /**
   * Pairs everything on the manager's node with a second server, or replaces a dead node. A dry run tests the new hosts
   * and shows the plan. It also needs the scopes `nodes:write`, `services:write` and `storage:write`.
   */
  @Post()
  @RequireScope('cluster:write')
  @HttpCode(200)
  @Creates(
    'not-found',
    'node-unreachable',
    'node-test-failed',
    'join-key-malformed',
    'join-key-truncated',
    'join-key-tampered',
    'join-key-expired',
    'join-key-version',
    'join-key-used',
    'join-key-foreign',
  )
  @ApiOkResponse({
    type: HaRunView,
    description: 'The run, which continues in the background, or the plan of a dry run.',
  })
  start(@CurrentActor() actor: Actor, @Body() input: StartHaRun, @Query() { dryRun }: ChangeQuery): Promise<HaRunView> {
    return this.service.start(actor, input, dryRun);
  }

  /** Stops the run, and undoes nothing. Cancelling a run that has failed clears its alarm. */
  @Post('cancel')
  @RequireScope('cluster:write')
  @HttpCode(200)
  @Creates('not-found')
  @ApiOkResponse({ type: HaRunView, description: 'The run.' })
  cancel(@CurrentActor() actor: Actor, @Query() { dryRun }: ChangeQuery): Promise<HaRunView> {
    return this.service.cancel(actor, dryRun);
  }

  /** Continues a run that has failed or was cancelled, at the step where it stopped. */
  @Post('resume')
  @RequireScope('cluster:write')
  @HttpCode(200)
  @Creates('not-found')
  @ApiOkResponse({ type: HaRunView, description: 'The run.' })
  resume(
    @CurrentActor() actor: Actor,
    @Body() input: ResumeHaRun,
    @Query() { dryRun }: ChangeQuery,
  ): Promise<HaRunView> {
    return this.service.resume(actor, input, dryRun);
  }
}
