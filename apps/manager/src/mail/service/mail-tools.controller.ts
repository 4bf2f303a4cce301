import { Body, Controller, HttpCode, Post } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { Creates, Shows } from '../../platform/http/openapi.js';
import { DiscardMessage, MailQueueView, MailTraceView, RetryMessages, TraceMessages } from './mail-service.dto.js';
import { MailServices } from './mail-services.service.js';
import { MailTools } from './mail-tools.js';

@ApiTags('sites')
// Reading needs this scope, too, because the queue and the log show who writes to whom.
@RequireScope('sites:write')
@Controller('api/v1/mail-services/:id')
export class MailToolsController {
  constructor(
    private readonly services: MailServices,
    private readonly tools: MailTools,
  ) {}

  /** Lists the messages that wait for delivery. Changes nothing. */
  @Post('queue/examine')
  @HttpCode(200)
  @Creates('not-found', 'conflict', 'node-unreachable')
  @Shows(MailQueueView, 200, 'The queue.')
  async examine(@CurrentActor() actor: Actor, @IdParam() id: string): Promise<MailQueueView> {
    await this.services.get(id);
    return this.tools.listQueue(actor);
  }

  /** Starts another attempt to deliver one message or all. */
  @Post('queue/retry')
  @HttpCode(200)
  @Creates('not-found', 'conflict', 'node-unreachable')
  @Shows(MailQueueView, 200, 'The queue, in which the attempts may still be under way.')
  async retry(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() input: RetryMessages,
  ): Promise<MailQueueView> {
    await this.services.get(id);
    await this.tools.changeQueue(actor, { action: 'retry', queueId: input.queueId ?? null });
    return this.tools.listQueue(actor);
  }

  /** Deletes a message from the queue. Its sender is not notified. */
  @Post('queue/discard')
  @HttpCode(200)
  @Creates('not-found', 'conflict', 'node-unreachable')
  @Shows(MailQueueView, 200, 'The queue without the message.')
  async discard(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() input: DiscardMessage,
  ): Promise<MailQueueView> {
    await this.services.get(id);
    await this.tools.changeQueue(actor, { action: 'delete', queueId: input.queueId });
    return this.tools.listQueue(actor);
  }

  /** Searches the mail logs of all nodes for the messages that mention a text. Changes nothing. */
  @Post('trace')
  @HttpCode(200)
  @Creates('not-found')
  @Shows(MailTraceView, 200, 'What happened to these messages.')
  async trace(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() input: TraceMessages,
  ): Promise<MailTraceView> {
    await this.services.get(id);
    return this.tools.trace(actor, input.text);
  }
}
