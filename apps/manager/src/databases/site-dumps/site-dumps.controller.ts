import { Body, Controller, HttpCode, Post, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { ChangeAnswers, type OperationAnswer } from '../../changes/change-answers.js';
import { Operates } from '../../changes/operates.js';
import { OwningSiteOfRequest } from '../../sites/objects/owning-site.js';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, GrantedBy, RequireScope } from '../../platform/actor/auth.decorators.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { PreferWait } from '../../platform/http/headers/prefer.js';
import { Creates } from '../../platform/http/openapi.js';
import { databaseApi } from '../objects/database.dto.js';
import { Databases } from '../objects/databases.service.js';
import { CreateSiteDump, ImportSiteDump } from './site-dump.dto.js';
import { SiteDumps } from './site-dumps.service.js';

@ApiTags('sites')
@RequireScope('sites:write')
@GrantedBy(OwningSiteOfRequest)
@Controller('api/v1/databases/:id/site-dumps')
export class SiteDumpsController {
  constructor(
    private readonly dumps: SiteDumps,
    private readonly databases: Databases,
    private readonly answers: ChangeAnswers,
  ) {}

  /** Writes a dump into the site's directory `dumps`. The result of the operation has the path in `file`. */
  @Post()
  @HttpCode(202)
  @Creates('not-found', 'node-unreachable')
  @Operates(databaseApi.bodies.view)
  async create(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() input: CreateSiteDump,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<object>> {
    const result = await this.dumps.begin(actor, id, input, null);
    return this.answers.respond(reply, result, { waitSeconds, view: (database) => this.databases.view(database) });
  }

  /** Loads a dump from the site's directory `dumps`, where the present contents are dumped first. */
  @Post('import')
  @HttpCode(202)
  @Creates('not-found', 'node-unreachable')
  @Operates(databaseApi.bodies.view)
  async import(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() input: ImportSiteDump,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<object>> {
    const result = await this.dumps.begin(actor, id, input, input.file);
    return this.answers.respond(reply, result, { waitSeconds, view: (database) => this.databases.view(database) });
  }
}
