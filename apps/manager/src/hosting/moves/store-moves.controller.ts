import { Body, Controller, HttpCode, Post, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { ChangeQuery } from '../../platform/http/bodies/change.dto.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { PreferWait } from '../../platform/http/headers/prefer.js';
import { Creates, Shows } from '../../platform/http/openapi.js';
import { StoreView } from '../stores/store.dto.js';
import { StoreViews } from '../stores/store-views.js';
import { StoresService } from '../stores/stores.service.js';
import { MoveAnswers } from './move-answers.js';
import { MoveStore, SiteMovesView } from './move.dto.js';
import { StoreMoves } from './store-moves.service.js';

@ApiTags('stores')
@RequireScope('storage:write')
@Controller('api/v1/stores/:id/move')
export class StoreMovesController {
  constructor(
    private readonly moves: StoreMoves,
    private readonly answers: MoveAnswers,
    private readonly stores: StoresService,
    private readonly views: StoreViews,
  ) {}

  /** Moves all sites of a store to another one while they serve: one after the other, or together in one pause. Those that stay are named. */
  @Post()
  @HttpCode(202)
  @Creates('not-found', 'capacity', 'node-unreachable')
  @Shows(SiteMovesView, 202, 'Accepted; follow the operation.')
  async start(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() input: MoveStore,
    @Query() { dryRun }: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<SiteMovesView> {
    return this.answers.give(reply, await this.moves.start(actor, id, input, dryRun), waitSeconds);
  }

  /** Lets all sites stay that are not served from the other store yet. */
  @Post('cancel')
  @HttpCode(200)
  @Creates('not-found')
  @Shows(StoreView)
  async cancel(@CurrentActor() actor: Actor, @IdParam() id: string): Promise<StoreView> {
    await this.moves.cancel(actor, id);
    return this.views.view(await this.stores.get(id));
  }

  /** Moves the sites back that the last move of this store has taken to the other one; what is on its way stays. */
  @Post('return')
  @HttpCode(202)
  @Creates('not-found', 'capacity', 'node-unreachable')
  @Shows(SiteMovesView, 202, 'Accepted; follow the operation.')
  async bringBack(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Query() { dryRun }: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<SiteMovesView> {
    return this.answers.give(reply, await this.moves.bringBack(actor, id, dryRun), waitSeconds);
  }
}
