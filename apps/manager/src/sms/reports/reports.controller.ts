import { Body, Controller, Get, HttpCode, Post, Query, StreamableFile } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { PageQuery } from '../../platform/http/lists/list.dto.js';
import type { Page } from '../../platform/http/lists/paginate.js';
import { Timeline } from '../../platform/http/lists/timeline.js';
import { Creates, Lists, Refuses, Shows } from '../../platform/http/openapi.js';
import { SmsReceivedQuery } from '../messages/message.dto.js';
import { hideTextUnlessAllowed } from '../messages/readable.js';
import { ProducesCsv, toCsvFile } from './csv-file.js';
import { JournalReports } from './journal-reports.js';
import { SmsOptOuts } from './opt-outs.js';
import { SmsOptOutChange, SmsOptOutView, SmsUnmatchedReceiptView, SmsUsageQuery, SmsUsageView } from './report.dto.js';

const OPT_OUTS = new Timeline('sms-opt-out', 'at:desc', /^\d{1,18}$/);
const RECEIPTS = new Timeline('sms-unmatched-receipt', 'at:desc');

@ApiTags('sms')
@RequireScope('sms:read')
@Controller('api/v1/sms')
export class SmsReportsController {
  constructor(
    private readonly reports: JournalReports,
    private readonly optOuts: SmsOptOuts,
  ) {}

  /** Counts the messages and parts of each account and link by day. */
  @Get('usage')
  @Shows(SmsUsageView, 200, 'The counts, newest day first.')
  @Refuses('invalid-input')
  async readUsage(@Query() query: SmsUsageQuery): Promise<SmsUsageView> {
    return { rows: await this.reports.readUsage(query) };
  }

  /** Exports the usage for a spreadsheet. */
  @Get('usage/export')
  @ProducesCsv()
  @Refuses('invalid-input')
  async exportUsage(@Query() query: SmsUsageQuery): Promise<StreamableFile> {
    return toCsvFile(
      'sms-usage.csv',
      ['day', 'kind', 'name', 'messages', 'parts', 'cost'],
      await this.reports.readUsage(query),
    );
  }

  /** Lists the numbers that have opted out, newest first. */
  @Get('opt-outs')
  @Lists(SmsOptOutView)
  @Refuses('invalid-input')
  async listOptOuts(@CurrentActor() actor: Actor, @Query() query: SmsReceivedQuery): Promise<Page<SmsOptOutView>> {
    const found = await this.optOuts.list(query.number ?? '', OPT_OUTS.start(query), query.limit + 1);
    return OPT_OUTS.page(
      found.map((one) => hideTextUnlessAllowed(actor, one)),
      query.limit,
      ({ id }) => id,
    );
  }

  /** Exports all numbers that have opted out. */
  @Get('opt-outs/export')
  @ProducesCsv()
  @Refuses()
  async exportOptOuts(): Promise<StreamableFile> {
    return toCsvFile('sms-opt-outs.csv', ['number', 'at'], await this.optOuts.list('', null, null));
  }

  /** Opts a number out, or removes its opt-out. */
  @Post('opt-out-changes')
  @RequireScope('sms:write')
  @HttpCode(200)
  @Creates('not-found')
  @Shows(SmsOptOutChange, 200, 'The number in international format, and its new state.')
  changeOptOut(@CurrentActor() actor: Actor, @Body() input: SmsOptOutChange): Promise<SmsOptOutChange> {
    return this.optOuts.change(actor, input);
  }

  /** Lists the receipts of the last seven days that could not be read or matched to a message, newest first. */
  @Get('unmatched-receipts')
  @Lists(SmsUnmatchedReceiptView)
  @Refuses('invalid-input')
  async listUnmatchedReceipts(
    @CurrentActor() actor: Actor,
    @Query() query: PageQuery,
  ): Promise<Page<SmsUnmatchedReceiptView>> {
    const found = await this.reports.listUnmatchedReceipts(RECEIPTS.start(query), query.limit + 1);
    return RECEIPTS.page(
      found.map((one) => hideTextUnlessAllowed(actor, one)),
      query.limit,
      ({ id }) => id,
    );
  }
}
