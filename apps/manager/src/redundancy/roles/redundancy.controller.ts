import { Body, Controller, Delete, Get, HttpCode, Patch, Post, Put, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { ChangeAnswers, type OperationAnswer } from '../../changes/change-answers.js';
import { Operates } from '../../changes/operates.js';
import { FailoverView } from '../../load-balancing/failover/failover.dto.js';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { ChangeQuery } from '../../platform/http/bodies/change.dto.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { etagOf, IfMatch, type Precondition } from '../../platform/http/headers/etag.js';
import { PreferWait } from '../../platform/http/headers/prefer.js';
import type { Page } from '../../platform/http/lists/paginate.js';
import { Changes, Creates, Lists, Refuses, Shows } from '../../platform/http/openapi.js';
import { FenceDeviceView, SetFenceDevice, VoteAlone } from './api/partnership.dto.js';
import { DisableRedundancy, PatchRedundancy, RedundancyView } from './api/redundancy.dto.js';
import { WhatIfNodesView, WhatIfQuery, WhatIfView } from './api/what-if.dto.js';
import { RoleSwitchesQuery, RoleSwitchView } from '../model/role-records.dto.js';
import { PartnerOrders } from './orders/partner-orders.js';
import { RedundancySettings } from './orders/redundancy-settings.js';
import { RoleStatus } from './status/role-status.js';
import { DirectorDrills } from './virtual-ips/director-drills.js';
import { SwitchRecord } from './watch/switch-record.js';
import { WhatIf } from './what-if/what-if.js';

const view = (redundancy: RedundancyView): Promise<RedundancyView> => Promise.resolve(redundancy);

@ApiTags('redundancy')
@RequireScope('cluster:read')
@Controller('api/v1/redundancy')
export class RedundancyController {
  constructor(
    private readonly status: RoleStatus,
    private readonly settings: RedundancySettings,
    private readonly partners: PartnerOrders,
    private readonly record: SwitchRecord,
    private readonly drills: DirectorDrills,
    private readonly deaths: WhatIf,
    private readonly answers: ChangeAnswers,
  ) {}

  /**
   * Shows whether every writer role could fail over now and, if not, the reasons. The response also includes the
   * voters, heartbeats and addresses.
   */
  @Get()
  @Shows(RedundancyView)
  @Refuses()
  async get(@Res({ passthrough: true }) reply: FastifyReply): Promise<RedundancyView> {
    const redundancy = await this.status.overview();
    void reply.header('etag', etagOf(redundancy.revision));
    return redundancy;
  }

  /** Changes the outage tolerance, or the hour of the weekly drill. */
  @Patch()
  @RequireScope('cluster:write')
  @HttpCode(202)
  @Changes()
  @Operates(RedundancyView)
  async patch(
    @CurrentActor() actor: Actor,
    @IfMatch() precondition: Precondition,
    @Body() input: PatchRedundancy,
    @Query() query: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<RedundancyView>> {
    const result = await this.settings.patch(actor, input, precondition, query.dryRun);
    const hint = ({ status: { takeover } }: RedundancyView): string =>
      `A failover takes ${takeover.usualSeconds} s, at worst ${takeover.worstSeconds} s, plus the start of the services.`;
    return this.answers.respond(reply, result, { waitSeconds, view, hint });
  }

  /** Disables the automatic failover of all writer roles, for up to 24 hours. */
  @Post('disable')
  @RequireScope('cluster:write')
  @HttpCode(202)
  @Creates()
  @Operates(RedundancyView)
  async disable(
    @CurrentActor() actor: Actor,
    @Body() input: DisableRedundancy,
    @Query() query: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<RedundancyView>> {
    const result = await this.settings.disable(actor, input, query.dryRun);
    const directors =
      input.includesVirtualIps === true
        ? 'Virtual IPs do not fail over if their director dies.'
        : 'Virtual IPs still fail over between directors.';
    const hint = (): string => `Holders still need a majority of the voters, or all of their standbys. ${directors}`;
    return this.answers.respond(reply, result, { waitSeconds, view, hint });
  }

  /** Enables the failover of writer roles again, before the period for which it was disabled is over. */
  @Post('enable')
  @RequireScope('cluster:write')
  @HttpCode(202)
  @Creates()
  @Operates(RedundancyView)
  async enable(
    @CurrentActor() actor: Actor,
    @Query() query: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<RedundancyView>> {
    return this.answers.respond(reply, await this.settings.enable(actor, query.dryRun), { waitSeconds, view });
  }

  /**
   * Sets the fence device of a node. In a cluster with two voters, the other voter uses the device to power this node
   * off. The request uses the ETag of the redundancy settings.
   */
  @Put('fence-devices/:id')
  @RequireScope('cluster:write')
  @HttpCode(202)
  @Changes('not-found')
  @Operates(RedundancyView)
  async setFenceDevice(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @IfMatch() precondition: Precondition,
    @Body() input: SetFenceDevice,
    @Query() query: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<RedundancyView>> {
    const result = await this.partners.setFence(actor, id, input, precondition, query.dryRun);
    return this.answers.respond(reply, result, { waitSeconds, view });
  }

  /** Removes the fence device of a node. */
  @Delete('fence-devices/:id')
  @RequireScope('cluster:write')
  @HttpCode(202)
  @Changes('not-found')
  @Operates(RedundancyView)
  async removeFenceDevice(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @IfMatch() precondition: Precondition,
    @Query() query: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<RedundancyView>> {
    const result = await this.partners.removeFence(actor, id, precondition, query.dryRun);
    return this.answers.respond(reply, result, { waitSeconds, view });
  }

  /** Makes the other voter log in to a node's fence device and query the power state. Nothing is powered on or off. */
  @Post('fence-devices/:id/test')
  @RequireScope('cluster:write')
  @HttpCode(200)
  @Shows(FenceDeviceView)
  @Creates('not-found')
  testFenceDevice(@CurrentActor() actor: Actor, @IdParam() id: string): Promise<FenceDeviceView> {
    return this.partners.testFence(actor, id);
  }

  /**
   * Forces quorum: confirms that all other voters are powered off, so that writer roles continue with the remaining
   * voter.
   */
  @Post('vote-alone')
  @RequireScope('cluster:write')
  @HttpCode(200)
  @Shows(RedundancyView)
  @Creates()
  async voteAlone(@CurrentActor() actor: Actor, @Body() input: VoteAlone): Promise<RedundancyView> {
    await this.partners.voteAlone(actor, input.nodeId);
    return this.status.overview();
  }

  /**
   * Moves each director's virtual IPs to another director and back. Open connections survive. Responds when the drill
   * is complete.
   */
  @Post('director-drill')
  @RequireScope('cluster:write')
  @HttpCode(200)
  @Shows(FailoverView)
  @Creates('command-failed')
  drillDirectors(@CurrentActor() actor: Actor): Promise<FailoverView> {
    return this.drills.drill(actor);
  }

  /** Lists the failover history, newest first. The last 1000 reports of each role are kept. */
  @Get('switches')
  @Lists(RoleSwitchView)
  @Refuses('invalid-input')
  switches(@Query() query: RoleSwitchesQuery): Promise<Page<RoleSwitchView>> {
    return this.record.page(query);
  }

  /** Shows what would happen to roles, virtual IPs, services and stores if a node died now. */
  @Get('what-if')
  @Shows(WhatIfView)
  @Refuses('invalid-input', 'not-found')
  whatIf(@Query() query: WhatIfQuery): Promise<WhatIfView> {
    return this.deaths.predict(query.nodeId);
  }

  /** Shows for every node what would happen if that node alone died now. */
  @Get('what-if/nodes')
  @Shows(WhatIfNodesView)
  @Refuses()
  async whatIfNodes(): Promise<WhatIfNodesView> {
    return { items: await this.deaths.predictAll() };
  }
}
