import { Body, Controller, Get, HttpCode, Post, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { ChangeAnswers, type OperationAnswer } from '../../changes/change-answers.js';
import { ChangesService } from '../../changes/changes.service.js';
import { Operates } from '../../changes/operates.js';
import { OwningSiteOfRequest } from '../../sites/objects/owning-site.js';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, GrantedBy, RequireScope } from '../../platform/actor/auth.decorators.js';
import { ChangeQuery } from '../../platform/http/bodies/change.dto.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { PreferWait } from '../../platform/http/headers/prefer.js';
import { Creates, Refuses, Shows } from '../../platform/http/openapi.js';
import { PurgeDatabase, RemovedDatabasesQuery, RemovedDatabasesView, RemovedDatabaseView } from './database.dto.js';
import { RemovedDatabases } from './removed-databases.js';

@ApiTags('sites')
@Controller('api/v1/removed-databases')
export class RemovedDatabasesController {
  constructor(
    private readonly removed: RemovedDatabases,
    private readonly changes: ChangesService,
    private readonly answers: ChangeAnswers,
  ) {}

  /** Lists the databases that were deleted, and whose data is still kept. */
  @Get()
  @GrantedBy(OwningSiteOfRequest)
  @RequireScope('sites:read')
  @Shows(RemovedDatabasesView)
  @Refuses('invalid-input')
  async list(@Query() { site }: RemovedDatabasesQuery): Promise<RemovedDatabasesView> {
    return { items: await this.removed.list(site) };
  }

  /** Permanently deletes the data of a removed database, and frees its name. */
  @Post(':id/purge')
  @GrantedBy(RemovedDatabases)
  @RequireScope('sites:write')
  @HttpCode(202)
  @Creates('not-found', 'confirmation-required')
  @Operates(RemovedDatabaseView)
  async purge(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() { confirm }: PurgeDatabase,
    @Query() query: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<null>> {
    const result = await this.changes.apply(this.removed.purging(actor, id, confirm, query));
    return this.answers.respond(reply, result, { waitSeconds, view: () => Promise.resolve(null) });
  }
}
