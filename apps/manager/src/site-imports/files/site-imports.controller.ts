import { Body, Controller, HttpCode, Post, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { ChangeAnswers, type OperationAnswer } from '../../changes/change-answers.js';
import { Operates } from '../../changes/operates.js';
import type { Actor } from '../../platform/actor/actor.js';
import { ByRoleOnly, CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { PreferWait } from '../../platform/http/headers/prefer.js';
import { Creates, Shows } from '../../platform/http/openapi.js';
import { SiteView } from '../../sites/core/site.dto.js';
import { SiteViews } from '../../sites/core/site-views.js';
import { ExamineImport, ImportExaminationView, ImportSite } from './site-import.dto.js';
import { SiteImports } from './site-imports.service.js';

@ApiTags('sites')
@RequireScope('sites:write')
// A grant on one site is not enough for these routes, because the import directory may contain the files of other
// sites.
@ByRoleOnly()
@Controller('api/v1/sites/:id/import')
export class SiteImportsController {
  constructor(
    private readonly imports: SiteImports,
    private readonly views: SiteViews,
    private readonly answers: ChangeAnswers,
  ) {}

  /**
   * Lists the sources in the import directory of the node that has the site's files, and shows what would be imported
   * from one of them. Changes nothing.
   */
  @Post('examine')
  @HttpCode(200)
  @Creates('not-found', 'node-unreachable', 'encoding-required', 'command-timeout')
  @Shows(ImportExaminationView, 200, 'The available sources, and what would be imported.')
  examine(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() input: ExamineImport,
  ): Promise<ImportExaminationView> {
    return this.imports.examine(actor, id, input);
  }

  /**
   * Replaces the site's pages with those from another hosting panel's export. The previous pages are kept next to them.
   * The result of the operation lists what was left out.
   */
  @Post()
  @HttpCode(202)
  @Creates('not-found', 'node-unreachable')
  @Operates(SiteView)
  async begin(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() input: ImportSite,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<SiteView>> {
    const result = await this.imports.begin(actor, id, input);
    return this.answers.respond(reply, result, { waitSeconds, view: (site) => this.views.view(site) });
  }
}
