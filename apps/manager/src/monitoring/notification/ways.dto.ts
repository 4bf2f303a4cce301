import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import {
  ArrayMaxSize,
  ArrayNotEmpty,
  IsArray,
  IsBoolean,
  IsEmail,
  IsIn,
  IsInt,
  IsNotEmpty,
  IsString,
  Matches,
  Max,
  MaxLength,
  Min,
} from 'class-validator';
import { type Way, WAYS } from '#libs/notify';
import { IsLine, Nullable, Optional } from '../../platform/http/bodies/text.js';

export const TARGETS_MAX = 20;
export const DAY_MINUTES = 1440;

/** A request in which `{to}`, `{from}`, `{text}`, `{id}` and `{secret}` are filled in. */
export class AlarmProviderSpec {
  @ApiProperty({ example: 'https://sms.example/send' })
  @IsLine(2000)
  url!: string;

  /** With a body the request is a POST, without one a GET. */
  @ApiPropertyOptional({ type: String, nullable: true, example: 'to={to}&text={text}' })
  @Nullable()
  @IsLine(4000)
  body?: string | null;

  @ApiPropertyOptional({ type: [String], example: ['Authorization: Bearer {secret}'] })
  @Optional()
  @IsArray()
  @ArrayMaxSize(TARGETS_MAX)
  @Matches(/^[\w-]{1,100}:[ -~]{1,1000}$/, { each: true, message: 'must be like "Name: value"' })
  headers?: string[];

  /** Never shown. Absent: it stays, as long as the host does. */
  @Optional()
  @IsLine(1000)
  @IsNotEmpty()
  secret?: string;
}

export class AlarmProviderView {
  url!: string;

  @ApiProperty({ type: String, nullable: true })
  body!: string | null;

  @ApiProperty({ type: [String] })
  headers!: string[];
}

export class AlarmSnmpSpec {
  @ApiProperty({ type: [String], example: ['monitor.example:162'] })
  @IsArray()
  @ArrayNotEmpty()
  @ArrayMaxSize(TARGETS_MAX)
  @MaxLength(260, { each: true })
  receivers!: string[];

  /** Never shown. Absent: it stays, as long as no receiver is added. */
  @Optional()
  @IsLine(100)
  @IsNotEmpty()
  community?: string;

  /** True: informs, which are sent until the receiver confirms them. */
  @Optional()
  @IsBoolean()
  inform?: boolean;

  /** The branch under which the traps and their fields are. */
  @ApiPropertyOptional({ example: '1.3.6.1.4.1.8072.9999.9999' })
  @Optional()
  @Matches(/^1\.3(\.\d{1,9}){1,20}$/, { message: 'must be numbers with dots between them, beginning with 1.3' })
  oid?: string;
}

export class AlarmSnmpView {
  @ApiProperty({ type: [String] })
  receivers!: string[];

  inform!: boolean;

  oid!: string;
}

export class AlarmEscalation {
  /** From when the first people were told. */
  @ApiProperty({ type: 'integer', example: 30 })
  @IsInt()
  @Min(1)
  @Max(DAY_MINUTES)
  afterMinutes!: number;

  @ApiProperty({ type: [String], example: ['lead@shop.example'] })
  @IsArray()
  @ArrayMaxSize(TARGETS_MAX)
  @IsEmail({}, { each: true, message: 'must be an e-mail address' })
  emails!: string[];

  @ApiProperty({ type: [String], example: ['+44 7700 900124'] })
  @IsArray()
  @ArrayMaxSize(TARGETS_MAX)
  @IsString({ each: true })
  @MaxLength(40, { each: true })
  phones!: string[];
}

export class NotificationTrialQuery {
  /** Only this way. */
  @ApiPropertyOptional({ enum: WAYS })
  @Optional()
  @IsIn(WAYS)
  way?: Way;
}

/** What has not reached a recipient yet. */
export class WaitingNoticesView {
  @ApiProperty({ enum: WAYS })
  way!: Way;

  to!: string;

  @ApiProperty({ type: 'integer' })
  count!: number;

  since!: Date;

  /** Null: not tried yet. */
  @ApiProperty({ type: String, nullable: true })
  fault!: string | null;
}

export class NotificationStatusView {
  /** Null: not muted. */
  @ApiProperty({ type: String, format: 'date-time', nullable: true })
  mutedUntil!: Date | null;

  @ApiProperty({ type: [WaitingNoticesView] })
  waiting!: WaitingNoticesView[];
}
