import { Body, Controller, Get, HttpCode, Post, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { ChangeAnswers, type OperationAnswer } from '../../changes/change-answers.js';
import type { ChangeResult } from '../../changes/changes.service.js';
import { Operates } from '../../changes/operates.js';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { ChangeQuery } from '../../platform/http/bodies/change.dto.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { PreferWait } from '../../platform/http/headers/prefer.js';
import { PageQuery } from '../../platform/http/lists/list.dto.js';
import type { Page } from '../../platform/http/lists/paginate.js';
import { Timeline } from '../../platform/http/lists/timeline.js';
import { Creates, Lists, Refuses, Shows } from '../../platform/http/openapi.js';
import { HandOverRole, LockRole, TieRole, WriterRoleView } from './api/writer-role.dto.js';
import type { OrderedRole } from './orders/order-changes.js';
import { forecastOf } from './orders/pre-check.js';
import { RoleLocks } from './orders/role-locks.js';
import { RoleMoves } from './orders/role-moves.js';
import { RoleTies } from './orders/role-ties.js';
import { roleAmong, RoleStatus } from './status/role-status.js';

const TIMELINE = new Timeline('writer-roles', 'id:asc');

@ApiTags('redundancy')
@RequireScope('cluster:read')
@Controller('api/v1/writer-roles')
export class WriterRolesController {
  constructor(
    private readonly status: RoleStatus,
    private readonly moves: RoleMoves,
    private readonly locks: RoleLocks,
    private readonly ties: RoleTies,
    private readonly answers: ChangeAnswers,
  ) {}

  /** Lists the writer roles (HA resources), with the node that holds each and the nodes that could take over. */
  @Get()
  @Lists(WriterRoleView)
  @Refuses('invalid-input')
  async list(@Query() query: PageQuery): Promise<Page<WriterRoleView>> {
    const after = TIMELINE.start(query) ?? '';
    const roles = (await this.status.roles()).filter(({ id }) => id > after).sort((a, b) => (a.id < b.id ? -1 : 1));
    return TIMELINE.page(roles, query.limit, ({ id }) => id);
  }

  /** Shows a role with its candidates. */
  @Get(':id')
  @Shows(WriterRoleView)
  @Refuses('not-found')
  async get(@IdParam() id: string): Promise<WriterRoleView> {
    return roleAmong(await this.status.roles(), id);
  }

  /**
   * Hands a role over to another node (a switchover). The operation ends when that node serves the role. A dry run
   * lists every obstacle, or the expected gap.
   */
  @Post(':id/handover')
  @RequireScope('cluster:write')
  @HttpCode(202)
  @Creates('not-found')
  @Operates(WriterRoleView)
  async handover(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() input: HandOverRole,
    @Query() query: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<WriterRoleView>> {
    const wish = { nodeId: input.nodeId, isDrill: false };
    return this.answer(reply, await this.moves.begin(actor, await this.get(id), wish, query.dryRun), waitSeconds);
  }

  /** Tests that another node can serve a role by handing the role over and back. Both moves interrupt clients. */
  @Post(':id/drill')
  @RequireScope('cluster:write')
  @HttpCode(202)
  @Creates('not-found')
  @Operates(WriterRoleView)
  async drill(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() input: HandOverRole,
    @Query() query: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<WriterRoleView>> {
    const wish = { nodeId: input.nodeId, isDrill: true };
    return this.answer(reply, await this.moves.begin(actor, await this.get(id), wish, query.dryRun), waitSeconds);
  }

  /**
   * Locks a role to one node for a limited time. The role moves to that node and does not fail over, even if the node
   * dies.
   */
  @Post(':id/lock')
  @RequireScope('cluster:write')
  @HttpCode(202)
  @Creates('not-found')
  @Operates(WriterRoleView)
  async lock(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() input: LockRole,
    @Query() query: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<WriterRoleView>> {
    return this.answer(reply, await this.locks.lock(actor, await this.get(id), input, query.dryRun), waitSeconds);
  }

  /** Removes the lock of a role before it expires. */
  @Post(':id/unlock')
  @RequireScope('cluster:write')
  @HttpCode(202)
  @Creates('not-found')
  @Operates(WriterRoleView)
  async unlock(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Query() query: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<WriterRoleView>> {
    return this.answer(reply, await this.locks.unlock(actor, await this.get(id), query.dryRun), waitSeconds);
  }

  /** Ties a role to another one (colocation). The role moves to that role's holder, now and after every move. */
  @Post(':id/tie')
  @RequireScope('cluster:write')
  @HttpCode(202)
  @Creates('not-found')
  @Operates(WriterRoleView)
  async tie(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() input: TieRole,
    @Query() query: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<WriterRoleView>> {
    return this.answer(
      reply,
      await this.ties.set(actor, await this.get(id), input.staysWithId, query.dryRun),
      waitSeconds,
    );
  }

  /** Removes the tie of a role, which then moves independently again. */
  @Post(':id/untie')
  @RequireScope('cluster:write')
  @HttpCode(202)
  @Creates('not-found')
  @Operates(WriterRoleView)
  async untie(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Query() query: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<WriterRoleView>> {
    return this.answer(reply, await this.ties.set(actor, await this.get(id), null, query.dryRun), waitSeconds);
  }

  private answer(
    reply: FastifyReply,
    result: ChangeResult<OrderedRole>,
    waitSeconds: number,
  ): Promise<OperationAnswer<WriterRoleView>> {
    return this.answers.respond(reply, result, {
      waitSeconds,
      view: async ({ role }) =>
        result.operation === null ? role : ((await this.status.roles()).find(({ id }) => id === role?.id) ?? null),
      hint: ({ role }) => (role !== null && result.operation === null ? forecastOf(role) : null),
    });
  }
}
