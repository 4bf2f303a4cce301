import { Readable } from 'node:stream';
import { Controller, Get, Query, Req, Res } from '@nestjs/common';
import { ApiHeader, ApiProduces, ApiResponse, ApiTags } from '@nestjs/swagger';
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, OpenToCustomers, RequireScope } from '../../platform/actor/auth.decorators.js';
import { assertMayFollow } from '../../platform/actor/customers.js';
import { etagOf } from '../../platform/http/headers/etag.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { Lists, Refuses, Shows } from '../../platform/http/openapi.js';
import type { Page } from '../../platform/http/lists/paginate.js';
import { isFinished } from './operation.js';
import { OperationsQuery, OperationView, toOperationView } from './operation.dto.js';
import { OperationFeed } from './operation-feed.js';
import { OperationRepository } from './operation.repository.js';
import { OperationsService } from './operations.service.js';

@ApiTags('operations')
@RequireScope('operations:read')
@Controller('api/v1/operations')
export class OperationsController {
  constructor(
    private readonly operations: OperationsService,
    private readonly repository: OperationRepository,
    private readonly feed: OperationFeed,
  ) {}

  /** Lists operations, newest first. */
  @Get()
  @Lists(OperationView)
  @Refuses('invalid-input')
  async list(@Query() query: OperationsQuery): Promise<Page<OperationView>> {
    const { items, page } = await this.repository.page(query);
    return { items: items.map(toOperationView), page };
  }

  /** Shows an operation with its steps and log. */
  @Get(':id')
  @OpenToCustomers()
  @Shows(OperationView)
  @Refuses('not-found')
  async get(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationView> {
    const operation = await this.operations.get(id);
    assertMayFollow(actor, operation);
    void reply.header('etag', etagOf(operation.revision));
    return toOperationView(operation);
  }

  /**
   * Streams an operation live. The server sends an `operation` event at each change, and closes the stream when the
   * operation has finished.
   */
  @Get(':id/events')
  @ApiProduces('text/event-stream')
  @ApiHeader({ name: 'Last-Event-ID', required: false, description: 'The id of the last event received.' })
  @ApiResponse({ status: 200, description: 'Server-sent events; `data` is an operation as JSON.' })
  @ApiResponse({
    status: 204,
    description: 'The operation has finished and `Last-Event-ID` is its last event. Do not reconnect.',
  })
  @Refuses('not-found')
  async follow(@IdParam() id: string, @Req() request: FastifyRequest, @Res() reply: FastifyReply): Promise<void> {
    const first = await this.operations.get(id);
    if (isFinished(first.state) && request.headers['last-event-id'] === String(first.revision)) {
      // An EventSource reconnects whenever a stream ends, unless the status is 204 (WHATWG HTML, 9.2).
      void reply.code(204).send();
      return;
    }
    void reply
      .header('content-type', 'text/event-stream; charset=utf-8')
      .header('cache-control', 'no-store')
      .header('x-accel-buffering', 'no')
      .send(Readable.from(this.feed.streamUpdates(first, request.method === 'HEAD')));
  }
}
