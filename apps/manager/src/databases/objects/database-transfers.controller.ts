import { Body, Controller, HttpCode, Post, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { ChangeAnswers, type OperationAnswer } from '../../changes/change-answers.js';
import { Operates } from '../../changes/operates.js';
import type { Actor } from '../../platform/actor/actor.js';
import { ByRoleOnly, CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { PreferWait } from '../../platform/http/headers/prefer.js';
import { Creates } from '../../platform/http/openapi.js';
import { DatabaseTransfers } from './database-transfers.js';
import { databaseApi, ImportDump } from './database.dto.js';
import { Databases } from './databases.service.js';

@ApiTags('sites')
@RequireScope('sites:write')
// A grant on one site is not enough for these routes, because the import directory has the dumps of other sites.
@ByRoleOnly()
@Controller('api/v1/databases/:id')
export class DatabaseTransfersController {
  constructor(
    private readonly transfers: DatabaseTransfers,
    private readonly databases: Databases,
    private readonly answers: ChangeAnswers,
  ) {}

  /**
   * Writes a consistent dump of a database into the import directory of the node that serves it. The result of the
   * operation has the path in `file`, and the size in `bytes`.
   */
  @Post('dump')
  @HttpCode(202)
  @Creates('not-found', 'node-unreachable')
  @Operates(databaseApi.bodies.view)
  async dump(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<object>> {
    const result = await this.transfers.begin(actor, id, null);
    return this.answers.respond(reply, result, { waitSeconds, view: (database) => this.databases.view(database) });
  }

  /**
   * Loads an SQL dump into a database. A database that has tables is dumped first. The result of the operation has the
   * path of that dump in `previousDump`, and lists what was adapted in `notes`.
   */
  @Post('import')
  @HttpCode(202)
  @Creates('not-found', 'node-unreachable')
  @Operates(databaseApi.bodies.view)
  async import(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() { file }: ImportDump,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<object>> {
    const result = await this.transfers.begin(actor, id, file);
    return this.answers.respond(reply, result, { waitSeconds, view: (database) => this.databases.view(database) });
  }
}
