import { Body, Controller, HttpCode, Post, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { ChangeAnswers, type OperationAnswer } from '../../changes/change-answers.js';
import { Operates } from '../../changes/operates.js';
import { SiteView } from '../../sites/core/site.dto.js';
import { SiteViews } from '../../sites/core/site-views.js';
import type { Actor } from '../../platform/actor/actor.js';
import { ByRoleOnly, CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { PreferWait } from '../../platform/http/headers/prefer.js';
import { Creates } from '../../platform/http/openapi.js';
import { ImportCpanelAccount } from './cpanel-import.dto.js';
import { CpanelImports } from './cpanel-imports.service.js';

@ApiTags('sites')
@RequireScope('sites:write')
// A grant on one site is not enough, because the import directory has the backups of other customers.
@ByRoleOnly()
@Controller('api/v1/sites/:id/import/cpanel')
export class CpanelImportsController {
  constructor(
    private readonly imports: CpanelImports,
    private readonly views: SiteViews,
    private readonly answers: ChangeAnswers,
  ) {}

  /**
   * Gives the site the databases, the database users and the cron jobs from a full backup of a cPanel account. The jobs
   * are disabled. The log of the operation lists what was skipped. Import the pages with `POST /sites/{id}/import`.
   */
  @Post()
  @HttpCode(202)
  @Creates('not-found', 'node-unreachable')
  @Operates(SiteView)
  async begin(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() input: ImportCpanelAccount,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<SiteView>> {
    const result = await this.imports.begin(actor, id, input);
    return this.answers.respond(reply, result, { waitSeconds, view: (site) => this.views.view(site) });
  }
}
