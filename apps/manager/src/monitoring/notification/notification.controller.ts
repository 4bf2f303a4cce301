import { Body, Controller, Get, HttpCode, Patch, Post, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { answerStored } from '../../changes/answer.js';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { ChangeQuery } from '../../platform/http/bodies/change.dto.js';
import { etagOf, IfMatch, type Precondition } from '../../platform/http/headers/etag.js';
import { Changes, Creates, Refuses, Shows } from '../../platform/http/openapi.js';
import { NotificationTrialView, NotificationView, PatchNotification } from './notification.dto.js';
import { NotificationService } from './notification.service.js';
import { ResetMailer } from './reset-mailer.js';
import { NotificationTrial } from './trial.js';
import { NotificationTrialQuery } from './ways.dto.js';

@ApiTags('alarms')
@RequireScope('alarms:read')
@Controller('api/v1/alarms/notification')
export class NotificationController {
  constructor(
    private readonly resetMailer: ResetMailer,
    private readonly notification: NotificationService,
    private readonly trial: NotificationTrial,
  ) {}

  /** Shows who is notified of alarms, and which notifications have not been delivered yet. */
  @Get()
  @Shows(NotificationView)
  @Refuses()
  async get(@Res({ passthrough: true }) reply: FastifyReply): Promise<NotificationView> {
    const row = await this.notification.get();
    void reply.header('etag', etagOf(row.revision));
    return this.notification.view(row);
  }

  /** Changes the notification settings for alarms. */
  @Patch()
  @RequireScope('alarms:write')
  @HttpCode(200)
  @Changes()
  @Shows(NotificationView)
  async patch(
    @CurrentActor() actor: Actor,
    @IfMatch() precondition: Precondition,
    @Body() { spec }: PatchNotification,
    @Query() query: ChangeQuery,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<NotificationView> {
    const result = await this.notification.patch(actor, spec, precondition, query.dryRun);
    if (!query.dryRun && spec.mail !== undefined) this.resetMailer.pinSoon(result.object.mail);
    return answerStored(reply, result, { view: await this.notification.view(result.object), status: 200 });
  }

  /** Sends a test notification to all recipients and reports the results. */
  @Post('test')
  @RequireScope('alarms:write')
  @HttpCode(200)
  @Creates()
  @Shows(NotificationTrialView, 200, 'The result for each recipient.')
  async try(@Query() { way }: NotificationTrialQuery): Promise<NotificationTrialView> {
    return { items: await this.trial.run(way) };
  }
}
