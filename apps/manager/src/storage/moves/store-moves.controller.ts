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

  /**
   * Moves all sites of a store to another store while they are served, one after the other or together in one pause.
   * The response lists the sites that stay behind.
   */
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

  /** Cancels the move of every site that is not yet served from the target store. */
  @Post('cancel')
  @HttpCode(200)
  @Creates('not-found')
  @Shows(StoreView)
  async cancel(@CurrentActor() actor: Actor, @IdParam() id: string): Promise<StoreView> {
    await this.moves.cancel(actor, id);
    return this.views.view(await this.stores.get(id));
  }

  /**
   * Moves back the sites that the last move of this store transferred. Moves that are still in progress are not
   * affected.
   */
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
