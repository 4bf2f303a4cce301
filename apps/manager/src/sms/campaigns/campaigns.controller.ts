import { Body, Controller, Get, HttpCode, Post, Query } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { PageQuery } from '../../platform/http/lists/list.dto.js';
import type { Page } from '../../platform/http/lists/paginate.js';
import { Timeline } from '../../platform/http/lists/timeline.js';
import { Creates, Lists, Refuses, Shows } from '../../platform/http/openapi.js';
import { DecidedSmsMessagesView } from '../messages/message.dto.js';
import { hideTextUnlessAllowed } from '../messages/readable.js';
import { NewSmsCampaign, SmsCampaignPlanView, SmsCampaignView } from './campaign.dto.js';
import { SmsCampaigns } from './campaigns.service.js';

const CAMPAIGNS = new Timeline('sms-campaign', 'id:desc');

@ApiTags('sms')
@RequireScope('sms:read')
@Controller('api/v1/sms')
export class SmsCampaignsController {
  constructor(private readonly campaigns: SmsCampaigns) {}

  /** Lists the campaigns with their progress, newest first. */
  @Get('campaigns')
  @Lists(SmsCampaignView)
  @Refuses('invalid-input')
  async list(@CurrentActor() actor: Actor, @Query() query: PageQuery): Promise<Page<SmsCampaignView>> {
    const found = await this.campaigns.list(CAMPAIGNS.start(query), query.limit + 1);
    return CAMPAIGNS.page(
      found.map((one) => hideTextUnlessAllowed(actor, one)),
      query.limit,
      ({ id }) => id,
    );
  }

  /** Shows what a campaign would send, and which rows it would skip. Nothing is sent. */
  @Post('campaign-previews')
  @RequireScope('sms:write')
  @HttpCode(200)
  @Creates()
  @Shows(SmsCampaignPlanView, 200, 'The messages and the skipped rows.')
  preview(@Body() input: NewSmsCampaign): Promise<SmsCampaignPlanView> {
    return this.campaigns.preview(input);
  }

  /** Sends a text to each row of a CSV file, or to a contact group. */
  @Post('campaigns')
  @RequireScope('sms:write')
  @HttpCode(201)
  @Creates()
  @Shows(SmsCampaignPlanView, 201, 'The queued messages and the skipped rows.')
  send(@CurrentActor() actor: Actor, @Body() input: NewSmsCampaign): Promise<SmsCampaignPlanView> {
    return this.campaigns.send(actor, input);
  }

  /** Cancels all messages of a campaign that are still queued. */
  @Post('campaigns/:id/cancel')
  @RequireScope('sms:write')
  @HttpCode(200)
  @Creates('not-found')
  @Shows(DecidedSmsMessagesView, 200, 'The number of cancelled messages, and of the others.')
  cancel(@CurrentActor() actor: Actor, @IdParam() id: string): Promise<DecidedSmsMessagesView> {
    return this.campaigns.cancel(actor, id);
  }
}
