import { Body, Controller, HttpCode, Post, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { ChangeAnswers, type OperationAnswer } from '../../changes/change-answers.js';
import { Operates } from '../../changes/operates.js';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { PreferWait } from '../../platform/http/headers/prefer.js';
import { Creates, Shows } from '../../platform/http/openapi.js';
import { SiteViews } from '../../sites/core/site-views.js';
import { SiteView } from '../../sites/core/site.dto.js';
import { EraseMailbox, MailboxUsagesView } from './mailbox-tools.dto.js';
import { MailboxTools } from './mailbox-tools.js';

@ApiTags('sites')
@RequireScope('sites:write')
@Controller('api/v1/sites/:id/stored-mail')
export class StoredMailController {
  constructor(
    private readonly tools: MailboxTools,
    private readonly views: SiteViews,
    private readonly answers: ChangeAnswers,
  ) {}

  /** Measures the site's mailboxes, and the messages that deleted ones have left. Changes nothing. */
  @Post('examine')
  @HttpCode(200)
  @Creates('not-found', 'conflict', 'node-unreachable')
  @Shows(MailboxUsagesView, 200, 'The size of each mailbox.')
  examine(@CurrentActor() actor: Actor, @IdParam() id: string): Promise<MailboxUsagesView> {
    return this.tools.measure(actor, id);
  }

  /** Erases the messages and webmail contacts that a deleted mailbox has left. Only a backup can bring the messages back. */
  @Post('erase')
  @HttpCode(202)
  @Creates('not-found', 'conflict', 'node-unreachable')
  @Operates(SiteView)
  async erase(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() input: EraseMailbox,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<SiteView>> {
    const result = await this.tools.erase(actor, id, input);
    return this.answers.respond(reply, result, { waitSeconds, view: (site) => this.views.view(site) });
  }
}
