import { Controller, Get, HttpCode, Post, Query } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { PageQuery } from '../../platform/http/lists/list.dto.js';
import type { Page } from '../../platform/http/lists/paginate.js';
import { Creates, Lists, Refuses, Shows } from '../../platform/http/openapi.js';
import { OperationView, toOperationView } from '../../records/operations/operation.dto.js';
import { SitesService } from '../core/sites.service.js';
import { readActivity } from './read-activity.js';
import { SiteActivityView } from './site-activity.dto.js';
import { SiteActivity } from './site-activity.service.js';

@ApiTags('sites')
@Controller('api/v1/sites/:id/activity')
export class SiteActivityController {
  constructor(
    private readonly sites: SitesService,
    private readonly activity: SiteActivity,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  /** Lists the running and finished operations of a site and its objects, newest first, with their results. */
  @Get()
  @RequireScope('sites:read')
  @Lists(SiteActivityView)
  @Refuses('not-found', 'invalid-input')
  async list(
    @CurrentActor() actor: Actor,
    @IdParam() siteId: string,
    @Query() query: PageQuery,
  ): Promise<Page<SiteActivityView>> {
    await this.sites.get(siteId);
    return readActivity(this.transactor.reader, { actor, siteId, now: this.clock.now() }, query);
  }

  /** Cancels an operation of the site that waits for its turn. A customer can cancel only their own operations. */
  @Post(':operationId/cancel')
  @RequireScope('sites:write')
  @HttpCode(200)
  @Creates('not-found')
  @Shows(OperationView)
  async cancel(
    @CurrentActor() actor: Actor,
    @IdParam() siteId: string,
    @IdParam('operationId') operationId: string,
  ): Promise<OperationView> {
    return toOperationView(await this.activity.cancel(actor, siteId, operationId));
  }
}
