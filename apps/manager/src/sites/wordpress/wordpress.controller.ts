import { Body, Controller, HttpCode, Post, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { ChangeAnswers, type OperationAnswer } from '../../changes/change-answers.js';
import { Operates } from '../../changes/operates.js';
import { SiteView } from '../core/site.dto.js';
import { SiteViews } from '../core/site-views.js';
import type { Actor } from '../../platform/actor/actor.js';
import { ByRoleOnly, CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { ChangeQuery } from '../../platform/http/bodies/change.dto.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { PreferWait } from '../../platform/http/headers/prefer.js';
import { Creates } from '../../platform/http/openapi.js';
import { InstallWordpress } from './wordpress.dto.js';
import { WordpressInstallations } from './wordpress.service.js';

@ApiTags('sites')
@RequireScope('sites:write')
// A grant on one site is not enough, because the import directory has the files of other customers.
@ByRoleOnly()
@Controller('api/v1/sites/:id/wordpress')
export class WordpressController {
  constructor(
    private readonly installations: WordpressInstallations,
    private readonly views: SiteViews,
    private readonly answers: ChangeAnswers,
  ) {}

  /** Installs WordPress and its cron job. The site's previous pages are kept next to the new ones. */
  @Post()
  @HttpCode(202)
  @Creates('not-found')
  @Operates(SiteView)
  async install(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() input: InstallWordpress,
    @Query() { dryRun }: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<SiteView>> {
    const result = await this.installations.begin(actor, id, input, dryRun);
    return this.answers.respond(reply, result, { waitSeconds, view: (site) => this.views.view(site) });
  }
}
