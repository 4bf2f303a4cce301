import { Body, Controller, Delete, Get, HttpCode, Post, Query } from '@nestjs/common';
import { ApiResponse, ApiTags } from '@nestjs/swagger';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { Creates, Refuses, Shows } from '../../platform/http/openapi.js';
import { SitesService } from '../core/sites.service.js';
import { ShellStatuses } from './shell-statuses.js';
import { SiteShellView } from './shell.dto.js';
import { SiteRunProgressView, SiteRunQuery, SiteRunView, StartSiteRun } from './site-run.dto.js';
import { SiteRuns } from './site-runs.service.js';

@ApiTags('sites')
@Controller('api/v1/sites/:id')
export class SiteShellController {
  constructor(
    private readonly sites: SitesService,
    private readonly statuses: ShellStatuses,
    private readonly runs: SiteRuns,
  ) {}

  /** Shows how to open a shell in a site by SSH, and whether that works. */
  @Get('shell')
  @RequireScope('sites:read')
  @Shows(SiteShellView)
  @Refuses('not-found')
  async readShell(@IdParam() id: string): Promise<SiteShellView> {
    return this.statuses.read(await this.sites.get(id));
  }

  /**
   * Starts a command in the site's sandbox on one app server. A grant on the site is enough only if the site allows a
   * shell. The audit log records the program, but not its arguments.
   */
  @Post('runs')
  @RequireScope('sites:write')
  @HttpCode(201)
  @Shows(SiteRunView, 201, 'The command has started.')
  @Creates('not-found', 'node-unreachable')
  startRun(@CurrentActor() actor: Actor, @IdParam() id: string, @Body() input: StartSiteRun): Promise<SiteRunView> {
    return this.runs.start(actor, id, input);
  }

  /**
   * Returns the next output of a command that you have started, and waits up to five seconds for some. Repeat the
   * request until `ending` is set. The command pauses while 1 MiB of its output is unread.
   */
  @Get('runs/:runId')
  @RequireScope('sites:write')
  @Shows(SiteRunProgressView)
  @Refuses('not-found', 'invalid-input', 'conflict', 'node-unreachable')
  readRun(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @IdParam('runId') runId: string,
    @Query() { after }: SiteRunQuery,
  ): Promise<SiteRunProgressView> {
    return this.runs.read(actor, id, runId, after);
  }

  /** Kills a command that you have started, with all of its processes. */
  @Delete('runs/:runId')
  @RequireScope('sites:write')
  @HttpCode(204)
  @ApiResponse({ status: 204, description: 'The command has ended.' })
  @Refuses('not-found', 'node-unreachable')
  cancelRun(@CurrentActor() actor: Actor, @IdParam() id: string, @IdParam('runId') runId: string): Promise<void> {
    return this.runs.cancel(actor, id, runId);
  }
}
