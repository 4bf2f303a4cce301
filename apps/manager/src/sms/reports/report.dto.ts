import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsBoolean, IsISO8601, Matches } from 'class-validator';
import { IsLine, Optional } from '../../platform/http/bodies/text.js';

const DAY = /^2\d{3}-\d\d-\d\d$/;
const NO_DAY = { message: 'must be a day such as 2026-12-01' };

export class SmsUsageQuery {
  /** The first day (UTC). The default is 30 days before the last day. */
  @ApiPropertyOptional({ example: '2026-12-01' })
  @Optional()
  @Matches(DAY, NO_DAY)
  @IsISO8601({ strict: true }, NO_DAY)
  since?: string;

  /** The last day (UTC). The default is today. */
  @ApiPropertyOptional({ example: '2026-12-31' })
  @Optional()
  @Matches(DAY, NO_DAY)
  @IsISO8601({ strict: true }, NO_DAY)
  until?: string;
}

export class SmsUsageRow {
  day!: string;

  /** An account's row counts accepted messages, and a link's row counts sent messages. */
  @ApiProperty({ enum: ['account', 'link'] })
  kind!: 'account' | 'link';

  /** Empty for messages without an account. A deleted account or link appears with its id. */
  name!: string;

  @ApiProperty({ type: 'integer' })
  messages!: number;

  @ApiProperty({ type: 'integer' })
  parts!: number;

  /** For a link, the parts multiplied by its current cost. */
  @ApiProperty({ type: 'number', nullable: true })
  cost!: number | null;
}

export class SmsUsageView {
  @ApiProperty({ type: [SmsUsageRow] })
  rows!: SmsUsageRow[];
}

export class SmsOptOutView {
  id!: string;

  /** In international format with a plus sign, or as received if its country is unknown. */
  number!: string;

  at!: Date;

  /** What caused the opt-out. Null without the scope sms:write, because it quotes the phone's message. */
  @ApiProperty({ type: 'string', nullable: true })
  text!: string | null;
}

export class SmsOptOutChange {
  @ApiProperty({ example: '+44 7700 900123' })
  @IsLine(40)
  number!: string;

  /** True stops messages to the number, and false allows them again. */
  @IsBoolean()
  optedOut!: boolean;
}

export class SmsUnmatchedReceiptView {
  id!: string;
  at!: Date;

  /** The link's name, or its id if it was deleted. */
  link!: string;

  @ApiProperty({ enum: ['unreadable', 'no-such-message'] })
  problem!: 'unreadable' | 'no-such-message';

  /** What the provider sent. Null without the scope sms:write. */
  @ApiProperty({ type: 'string', nullable: true })
  text!: string | null;
}
