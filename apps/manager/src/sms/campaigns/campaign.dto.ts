import { ApiProperty, ApiPropertyOptional, PickType } from '@nestjs/swagger';
import { IsIn, IsString, Matches, MaxLength } from 'class-validator';
import { SMS_CLASSES, type SmsClass } from '#libs/contracts';
import { IsLine, Optional } from '../../platform/http/bodies/text.js';
import { MOMENT } from '../../platform/http/lists/moment.js';
import { NewSmsMessage } from '../messages/message.dto.js';

const CSV_MAX = 8_000_000;

export class NewSmsCampaign extends PickType(NewSmsMessage, ['text', 'from', 'accountId'] as const) {
  /** The recipients, as a spreadsheet saves them. `{column}` in the text is replaced with the cell of each row. */
  @ApiPropertyOptional({ maxLength: CSV_MAX, example: 'Mobile,Order\n+44 7700 900123,1042' })
  @Optional()
  @IsString()
  @MaxLength(CSV_MAX)
  csv?: string;

  /** The heading of the column with the recipients. It is only needed if several columns have phone numbers. */
  @Optional()
  @IsLine(100)
  numberColumn?: string;

  /** The name of a contact group, instead of `csv`. Its columns are `number` and `name`. */
  @Optional()
  @IsLine(100)
  group?: string;

  /** Defaults to `bulk`, so that other messages go first. */
  @ApiPropertyOptional({ enum: SMS_CLASSES, enumName: 'SmsClass' })
  @Optional()
  @IsIn(SMS_CLASSES)
  class?: SmsClass;

  /** When to begin, within 30 days. The default is now. */
  @Optional()
  @Matches(MOMENT, { message: 'must be a time with its zone, such as 2026-11-21T10:00:00Z' })
  sendAt?: string;
}

export class SmsCampaignSample {
  @ApiProperty({ type: 'integer' })
  line!: number;

  to!: string;
  text!: string;

  @ApiProperty({ type: 'integer' })
  parts!: number;
}

export class SmsSkippedRow {
  @ApiProperty({ type: 'integer' })
  line!: number;

  reason!: string;
}

export class SmsCampaignPlanView {
  /** Null in a preview. */
  @ApiProperty({ type: 'string', nullable: true })
  id!: string | null;

  /** The rows below the heading that are not empty. Each becomes a message or is skipped. */
  @ApiProperty({ type: 'integer' })
  rows!: number;

  @ApiProperty({ type: 'integer' })
  messages!: number;

  /** The SMS parts of all messages. Providers charge for each part. */
  @ApiProperty({ type: 'integer' })
  parts!: number;

  /** The first messages, and the one with the most parts. */
  @ApiProperty({ type: [SmsCampaignSample] })
  samples!: SmsCampaignSample[];

  /** The first 100 skipped rows. */
  @ApiProperty({ type: [SmsSkippedRow] })
  skipped!: SmsSkippedRow[];
}

export class SmsCampaignView {
  id!: string;
  createdBy!: string;
  sendAt!: Date;

  /** Null without the scope sms:write. */
  @ApiProperty({ type: 'string', nullable: true })
  text!: string | null;

  /** The number of the campaign's messages in each state that occurs. */
  @ApiProperty({ type: 'object', additionalProperties: { type: 'integer' }, example: { queued: 20, delivered: 80 } })
  states!: Record<string, number>;
}
