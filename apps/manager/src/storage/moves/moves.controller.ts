import { Body, Controller, HttpCode, Post, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { ChangeAnswers, type OperationAnswer } from '../../changes/change-answers.js';
import { Operates } from '../../changes/operates.js';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { ChangeQuery } from '../../platform/http/bodies/change.dto.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { PreferWait } from '../../platform/http/headers/prefer.js';
import { Creates, Shows } from '../../platform/http/openapi.js';
import { assertMayMove } from '../../sites/core/granted-change.js';
import { SiteView } from '../../sites/core/site.dto.js';
import { SiteViews } from '../../sites/core/site-views.js';
import { SitesService } from '../../sites/core/sites.service.js';
import { MoveAnswers } from './move-answers.js';
import { MoveSite, MoveSites, SiteMovesView } from './move.dto.js';
import { MovesService } from './moves.service.js';

@ApiTags('sites')
@RequireScope('sites:write')
@Controller('api/v1/sites')
export class SiteMovesController {
  constructor(
    private readonly moves: MovesService,
    private readonly sites: SitesService,
    private readonly views: SiteViews,
    private readonly answers: ChangeAnswers,
    private readonly moveAnswers: MoveAnswers,
  ) {}

  /**
   * Moves sites to another store while they are served, one after the other or together. A dry run estimates the space,
   * duration and pause of each.
   */
  @Post('move')
  @HttpCode(202)
  @Creates('not-found', 'capacity', 'node-unreachable')
  @Shows(SiteMovesView, 202, 'Accepted; follow the operation.')
  async moveMany(
    @CurrentActor() actor: Actor,
    @Body() input: MoveSites,
    @Query() { dryRun }: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<SiteMovesView> {
    assertMayMove(actor);
    return this.moveAnswers.give(reply, (await this.moves.start(actor, input, dryRun)).object, waitSeconds);
  }

  /** Moves a site to another store while it is served. */
  @Post(':id/move')
  @HttpCode(202)
  @Creates('not-found', 'capacity', 'node-unreachable')
  @Shows(SiteMovesView, 202, 'Accepted; follow the operation.')
  move(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() input: MoveSite,
    @Query() query: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<SiteMovesView> {
    return this.moveMany(actor, Object.assign(new MoveSites(), input, { sites: [id] }), query, waitSeconds, reply);
  }

  /** Cancels the move of a site. This is possible until the site is served from the target store. */
  @Post(':id/move/cancel')
  @HttpCode(200)
  @Creates('not-found')
  @Shows(SiteView)
  async cancel(@CurrentActor() actor: Actor, @IdParam() id: string): Promise<SiteView> {
    assertMayMove(actor);
    await this.moves.cancel(actor, id);
    return this.views.view(await this.sites.get(id));
  }

  /** Deletes the copies that a moved site left on its previous stores. */
  @Post(':id/move/release')
  @HttpCode(202)
  @Creates('not-found')
  @Operates(SiteView)
  async release(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<SiteView>> {
    assertMayMove(actor);
    const result = await this.moves.release(actor, id);
    const view = async (): Promise<SiteView> => this.views.view(await this.sites.get(id));
    return this.answers.respond(reply, result, { waitSeconds, view });
  }
}
