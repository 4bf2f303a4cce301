import { Body, Controller, Delete, Get, HttpCode, Patch, Post, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { ChangeAnswers, type OperationAnswer } from '../../changes/change-answers.js';
import { Operates } from '../../changes/operates.js';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { ControlledChangeQuery } from '../../platform/http/bodies/change.dto.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { etagOf, IfMatch, type Precondition } from '../../platform/http/headers/etag.js';
import { PreferWait } from '../../platform/http/headers/prefer.js';
import { ListQuery } from '../../platform/http/lists/list.dto.js';
import type { Page } from '../../platform/http/lists/paginate.js';
import { Changes, Creates, Lists, Refuses, Shows } from '../../platform/http/openapi.js';
import type { SmsPairEntity } from '../../sms/configuration/pairs/pair.entity.js';
import { RoleStatus } from '../roles/status/role-status.js';
import { pairView } from './pair-view.js';
import { CreateSmsPair, PatchSmsPair, SmsPairView } from './sms-pair.dto.js';
import { SmsPairs } from './sms-pairs.service.js';

@ApiTags('redundancy')
@RequireScope('cluster:read')
@Controller('api/v1/sms-pairs')
export class SmsPairsController {
  constructor(
    private readonly pairs: SmsPairs,
    private readonly status: RoleStatus,
    private readonly answers: ChangeAnswers,
  ) {}

  private readonly view = async (pair: SmsPairEntity): Promise<SmsPairView> =>
    pairView(pair, await this.status.scene());

  /** Lists the pairs of SMS gateways. */
  @Get()
  @Lists(SmsPairView)
  @Refuses('invalid-input')
  async list(@Query() query: ListQuery): Promise<Page<SmsPairView>> {
    const { items, page } = await this.pairs.list(query);
    const scene = await this.status.scene();
    return { items: items.map((pair) => pairView(pair, scene)), page };
  }

  /** Shows an SMS pair, and what its servers hear of each other. */
  @Get(':id')
  @Shows(SmsPairView)
  @Refuses('not-found')
  async get(@IdParam() id: string, @Res({ passthrough: true }) reply: FastifyReply): Promise<SmsPairView> {
    const pair = await this.pairs.get(id);
    void reply.header('etag', etagOf(pair.revision));
    return this.view(pair);
  }

  /** Pairs two SMS gateways; both are configured at once. */
  @Post()
  @RequireScope('cluster:write')
  @HttpCode(202)
  @Creates('name-taken', 'address-in-use', 'conflict')
  @Operates(SmsPairView, 'creation')
  async create(
    @CurrentActor() actor: Actor,
    @Body() input: CreateSmsPair,
    @Query() query: ControlledChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<SmsPairView>> {
    const result = await this.pairs.create(actor, input, query);
    return this.answers.give(reply, result, { waitSeconds, isCreation: true, view: this.view });
  }

  /** Changes an SMS pair, such as its mode, while it is in service. */
  @Patch(':id')
  @RequireScope('cluster:write')
  @HttpCode(202)
  @Changes('name-taken', 'address-in-use')
  @Operates(SmsPairView)
  async patch(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @IfMatch() precondition: Precondition,
    @Body() input: PatchSmsPair,
    @Query() query: ControlledChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<SmsPairView>> {
    const result = await this.pairs.patch(actor, id, input, precondition, query);
    return this.answers.give(reply, result, { waitSeconds, view: this.view });
  }

  /** Deletes an SMS pair: its address goes, and each gateway keeps its own links. */
  @Delete(':id')
  @RequireScope('cluster:write')
  @HttpCode(202)
  @Changes()
  @Operates(SmsPairView)
  async remove(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @IfMatch() precondition: Precondition,
    @Query() query: ControlledChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<SmsPairView>> {
    const result = await this.pairs.remove(actor, id, precondition, query);
    return this.answers.give(reply, result, { waitSeconds, view: () => Promise.resolve<SmsPairView | null>(null) });
  }
}
