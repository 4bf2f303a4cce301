import { Body, Controller, Delete, Get, HttpCode, Post, Query, Req, Res } from '@nestjs/common';
import { ApiResponse, ApiTags } from '@nestjs/swagger';
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, Public, RequireScope } from '../../platform/actor/auth.decorators.js';
import { answerStored } from '../../changes/answer.js';
import { Clock } from '../../platform/config/clock.js';
import { ChangeQuery } from '../../platform/http/bodies/change.dto.js';
import { Timeline } from '../../platform/http/lists/timeline.js';
import { etagOf, IfMatch, type Precondition } from '../../platform/http/headers/etag.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { Changes, Lists, Refuses, Shows } from '../../platform/http/openapi.js';
import type { Page } from '../../platform/http/lists/paginate.js';
import { remoteAddressOf } from '../../platform/http/remote-address.js';
import { type JoinRequest, stateOf } from './join-request.js';
import { AskToJoin, JoinRequestsQuery, JoinRequestView } from './join-request.dto.js';
import { JoinRequestRepository } from './join-request.repository.js';
import { JoinRequestsService } from './join-requests.service.js';

const LIST = new Timeline('join_request', 'id:desc');

@ApiTags('nodes')
@Controller('api/v1/join-requests')
export class JoinRequestsController {
  constructor(
    private readonly requests: JoinRequestsService,
    private readonly repository: JoinRequestRepository,
    private readonly clock: Clock,
  ) {}

  /**
   * Submits a host's request to join, authorized by the token of a join command. The host becomes a member once the
   * request is approved by POST /nodes with joinRequestId.
   */
  @Post()
  @Public()
  @Shows(JoinRequestView, 201, 'The request, which is waiting for approval.')
  @Refuses(
    'invalid-input',
    'malformed-json',
    'payload-too-large',
    'unsupported-media-type',
    'join-key-malformed',
    'join-key-truncated',
    'join-key-tampered',
    'join-key-expired',
    'join-key-version',
    'forbidden',
  )
  async ask(@Body() { token, joinKey }: AskToJoin, @Req() request: FastifyRequest): Promise<JoinRequestView> {
    const from = { remoteAddress: remoteAddressOf(request), traceId: request.traceId ?? '' };
    return this.view(await this.requests.submit(token, joinKey, from));
  }

  /** Lists join requests, newest first. */
  @Get()
  @RequireScope('nodes:read')
  @Lists(JoinRequestView)
  @Refuses('invalid-input')
  async list(@Query() query: JoinRequestsQuery): Promise<Page<JoinRequestView>> {
    const found = await this.repository.list(LIST.start(query), query.limit + 1, query.state ?? null);
    const { items, page } = LIST.page(found, query.limit, ({ id }) => id);
    return { items: items.map((one) => this.view(one)), page };
  }

  /** Shows a join request. */
  @Get(':id')
  @RequireScope('nodes:read')
  @Shows(JoinRequestView)
  @Refuses('not-found')
  async get(@IdParam() id: string, @Res({ passthrough: true }) reply: FastifyReply): Promise<JoinRequestView> {
    const request = await this.repository.get(id);
    void reply.header('etag', etagOf(request.revision));
    return this.view(request);
  }

  /** Denies and deletes a join request. The host is not changed. */
  @Delete(':id')
  @RequireScope('nodes:write')
  @HttpCode(204)
  @Changes()
  @ApiResponse({ status: 204, description: 'Denied.' })
  async deny(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @IfMatch() precondition: Precondition,
    @Query() query: ChangeQuery,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<void> {
    const result = await this.requests.deny(actor, id, precondition, query.dryRun);
    answerStored(reply, result, { view: undefined, status: 204 });
  }

  private view(request: JoinRequest): JoinRequestView {
    const { addresses, invitedBy, ...rest } = request;
    return {
      ...rest,
      addresses: [...addresses],
      invitedBy: { ...invitedBy },
      state: stateOf(request, this.clock.now()),
    };
  }
}
