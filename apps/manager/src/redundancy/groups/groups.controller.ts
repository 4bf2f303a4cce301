import { Body, Controller, Delete, Get, HttpCode, Patch, Post, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { ChangeAnswers, type OperationAnswer } from '../../changes/change-answers.js';
import { ChangesService } from '../../changes/changes.service.js';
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
import { CreateRedundancyGroup, PatchRedundancyGroup, RedundancyGroupView } from './group.dto.js';
import { GroupViews } from './group-views.js';
import { RedundancyGroups } from './groups.service.js';

@ApiTags('redundancy')
@RequireScope('cluster:read')
@Controller('api/v1/redundancy-groups')
export class RedundancyGroupsController {
  constructor(
    private readonly groups: RedundancyGroups,
    private readonly views: GroupViews,
    private readonly changes: ChangesService,
    private readonly answers: ChangeAnswers,
  ) {}

  /** Lists the redundancy groups. */
  @Get()
  @Lists(RedundancyGroupView)
  @Refuses('invalid-input')
  async list(@Query() query: ListQuery): Promise<Page<RedundancyGroupView>> {
    const { items, page } = await this.groups.list(query);
    return { items: await this.views.views(items), page };
  }

  /** Shows a redundancy group with its preflight. */
  @Get(':id')
  @Shows(RedundancyGroupView)
  @Refuses('not-found')
  async get(@IdParam() id: string, @Res({ passthrough: true }) reply: FastifyReply): Promise<RedundancyGroupView> {
    const group = await this.groups.get(id);
    void reply.header('etag', etagOf(group.revision));
    return this.views.view(group);
  }

  /** Adds a redundancy group: each identity becomes a writer role, and starts on its regular. */
  @Post()
  @RequireScope('cluster:write')
  @HttpCode(202)
  @Creates('name-taken', 'address-in-use', 'conflict')
  @Operates(RedundancyGroupView, 'creation')
  async create(
    @CurrentActor() actor: Actor,
    @Body() input: CreateRedundancyGroup,
    @Query() query: ControlledChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<RedundancyGroupView>> {
    const result = await this.changes.apply(this.groups.creation(actor, input, query));
    return this.answers.give(reply, result, { waitSeconds, isCreation: true, view: (group) => this.views.view(group) });
  }

  /** Changes a redundancy group while it is in service. */
  @Patch(':id')
  @RequireScope('cluster:write')
  @HttpCode(202)
  @Changes('name-taken', 'address-in-use')
  @Operates(RedundancyGroupView)
  async patch(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @IfMatch() precondition: Precondition,
    @Body() input: PatchRedundancyGroup,
    @Query() query: ControlledChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<RedundancyGroupView>> {
    const result = await this.changes.apply(this.groups.modification(actor, id, input, precondition, query));
    return this.answers.give(reply, result, { waitSeconds, view: (group) => this.views.view(group) });
  }

  /** Removes a redundancy group; its alias addresses leave all nodes. */
  @Delete(':id')
  @RequireScope('cluster:write')
  @HttpCode(202)
  @Changes()
  @Operates(RedundancyGroupView)
  async remove(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @IfMatch() precondition: Precondition,
    @Query() query: ControlledChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<RedundancyGroupView>> {
    const result = await this.changes.apply(this.groups.removal(actor, id, precondition, query));
    return this.answers.give(reply, result, {
      waitSeconds,
      view: () => Promise.resolve<RedundancyGroupView | null>(null),
    });
  }
}
