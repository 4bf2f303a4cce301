import { Controller, HttpCode, Post, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { ChangeAnswers, type OperationAnswer } from '../../changes/change-answers.js';
import type { ChangeResult } from '../../changes/changes.service.js';
import { Operates } from '../../changes/operates.js';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { ChangeQuery } from '../../platform/http/bodies/change.dto.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { PreferWait } from '../../platform/http/headers/prefer.js';
import { Creates } from '../../platform/http/openapi.js';
import { SiteViews } from '../core/site-views.js';
import { SiteView } from '../core/site.dto.js';
import type { AdvisedSite } from '../core/sites.service.js';
import { SiteCaches } from './site-caches.service.js';

@ApiTags('sites')
@RequireScope('sites:write')
@Controller('api/v1/sites/:id')
export class SiteCachesController {
  constructor(
    private readonly caches: SiteCaches,
    private readonly views: SiteViews,
    private readonly answers: ChangeAnswers,
  ) {}

  /** Purges a site's page cache on all app servers. A user can purge or restart a site 10 times a minute. */
  @Post('purge-cache')
  @HttpCode(202)
  @Creates('not-found')
  @Operates(SiteView)
  async purgePages(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Query() { dryRun }: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<SiteView>> {
    return this.answer(reply, await this.caches.purgePages(actor, id, dryRun), waitSeconds);
  }

  /** Restarts a site's PHP on all app servers, ends its other processes, discards its compiled scripts, and purges its page cache. */
  @Post('restart-php')
  @HttpCode(202)
  @Creates('not-found')
  @Operates(SiteView)
  async restartPhp(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Query() { dryRun }: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<SiteView>> {
    return this.answer(reply, await this.caches.restartPhp(actor, id, dryRun), waitSeconds);
  }

  private answer(
    reply: FastifyReply,
    result: ChangeResult<AdvisedSite>,
    waitSeconds: number,
  ): Promise<OperationAnswer<SiteView>> {
    return this.answers.respond(reply, result, {
      waitSeconds,
      view: ({ site }) => this.views.view(site),
      hint: ({ advice }) => advice.join(' ') || null,
    });
  }
}
