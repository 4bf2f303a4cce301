import { Body, Controller, Get, HttpCode, Post, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { ChangeAnswers, type OperationAnswer } from '../../changes/change-answers.js';
import { Operates } from '../../changes/operates.js';
import { readCluster } from '../../fleet/cluster/read-cluster.js';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { Transactor } from '../../platform/database/transactor.js';
import { ChangeQuery } from '../../platform/http/bodies/change.dto.js';
import { PreferWait } from '../../platform/http/headers/prefer.js';
import { Creates, Refuses, Shows } from '../../platform/http/openapi.js';
import { EnableOverlay, OverlayView } from './overlay.dto.js';
import { OverlayService } from './overlay.service.js';

@ApiTags('cluster')
@RequireScope('cluster:read')
@Controller('api/v1/cluster/overlay')
export class OverlayController {
  constructor(
    private readonly overlay: OverlayService,
    private readonly answers: ChangeAnswers,
    private readonly transactor: Transactor,
  ) {}

  /** Shows the overlay network, and whether the nodes reach each other through it. */
  @Get()
  @Shows(OverlayView)
  @Refuses()
  async get(): Promise<OverlayView> {
    return this.overlay.view((await readCluster(this.transactor.reader)).overlay);
  }

  /** Connects all nodes through an encrypted network of their own. Nodes that lack `wireguard-tools` install it. */
  @Post('enable')
  @HttpCode(202)
  @RequireScope('cluster:write')
  @Creates('cluster-not-set-up')
  @Operates(OverlayView)
  async enable(
    @CurrentActor() actor: Actor,
    @Body() input: EnableOverlay,
    @Query() { dryRun }: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<OverlayView>> {
    const result = await this.overlay.enable(actor, input, dryRun);
    return this.answers.respond(reply, result, { waitSeconds, view: ({ overlay }) => this.overlay.view(overlay) });
  }

  /** Removes the overlay network. This is refused while something depends on one of its addresses. */
  @Post('disable')
  @HttpCode(202)
  @RequireScope('cluster:write')
  @Creates('cluster-not-set-up')
  @Operates(OverlayView)
  async disable(
    @CurrentActor() actor: Actor,
    @Query() { dryRun }: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<OverlayView>> {
    const result = await this.overlay.disable(actor, dryRun);
    return this.answers.respond(reply, result, { waitSeconds, view: ({ overlay }) => this.overlay.view(overlay) });
  }
}
