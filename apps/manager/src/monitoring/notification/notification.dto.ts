import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import {
  ArrayMaxSize,
  IsArray,
  IsBoolean,
  IsDefined,
  IsEmail,
  IsIn,
  IsInt,
  IsObject,
  IsString,
  Matches,
  Max,
  MaxLength,
  Min,
  ValidateNested,
} from 'class-validator';
import { type Way, WAYS } from '#libs/notify';
import { ObjectView } from '../../platform/http/bodies/object.dto.js';
import { IsLine, Nullable, Optional } from '../../platform/http/bodies/text.js';
import {
  AlarmEscalation,
  AlarmProviderSpec,
  AlarmProviderView,
  AlarmSnmpSpec,
  AlarmSnmpView,
  DAY_MINUTES,
  NotificationStatusView,
  TARGETS_MAX,
} from './ways.dto.js';

const SEVERITIES = ['warning', 'error'] as const;

export class MailServerSpec {
  @ApiProperty({ example: 'mail.example' })
  @IsLine(253)
  @Matches(/^[A-Za-z0-9.:-]+$/, { message: 'must be the name or the address of a server' })
  host!: string;

  @ApiPropertyOptional({ type: 'integer', minimum: 1, maximum: 65_535, default: 25 })
  @Optional()
  @IsInt()
  @Min(1)
  @Max(65_535)
  port?: number;

  /** The sender that mails have. */
  @ApiProperty({ example: 'directorate@shop.example' })
  @IsEmail({}, { message: 'must be an e-mail address' })
  from!: string;
}

/** What is absent stays. */
export class NotificationSpecPatch {
  /** False: nobody is told; who it would be is kept. */
  @Optional()
  @IsBoolean()
  enabled?: boolean;

  @ApiPropertyOptional({ type: [String], maxItems: TARGETS_MAX, example: ['admin@shop.example'] })
  @Optional()
  @IsArray()
  @ArrayMaxSize(TARGETS_MAX)
  @IsEmail({}, { each: true, message: 'must be an e-mail address' })
  emails?: string[];

  /** Phones that get an SMS through whichever gateway works, as people write their numbers. */
  @ApiPropertyOptional({ type: [String], maxItems: TARGETS_MAX, example: ['+44 7700 900123'] })
  @Optional()
  @IsArray()
  @ArrayMaxSize(TARGETS_MAX)
  @IsString({ each: true })
  @MaxLength(40, { each: true })
  phones?: string[];

  /** What phones show as the sender. */
  @ApiPropertyOptional({ example: 'Directorate' })
  @Optional()
  @IsLine(20)
  @Matches(/\S/, { message: 'must say something' })
  sender?: string;

  /** `error`: only of what cannot wait. */
  @ApiPropertyOptional({ enum: SEVERITIES })
  @Optional()
  @IsIn(SEVERITIES)
  leastSeverity?: (typeof SEVERITIES)[number];

  /** Through which server mails go; null: that of the SMS settings. */
  @ApiPropertyOptional({ type: MailServerSpec, nullable: true })
  @Nullable()
  @IsObject()
  @ValidateNested()
  @Type(() => MailServerSpec)
  mail?: MailServerSpec | null;

  /** A second path for each SMS, which needs no gateway; null: none. */
  @ApiPropertyOptional({ type: AlarmProviderSpec, nullable: true })
  @Nullable()
  @IsObject()
  @ValidateNested()
  @Type(() => AlarmProviderSpec)
  provider?: AlarmProviderSpec | null;

  /** Who gets SNMPv2c traps; null: nobody. */
  @ApiPropertyOptional({ type: AlarmSnmpSpec, nullable: true })
  @Nullable()
  @IsObject()
  @ValidateNested()
  @Type(() => AlarmSnmpSpec)
  snmp?: AlarmSnmpSpec | null;

  /** How often an alarm is told again until it is acknowledged; null: never. */
  @ApiPropertyOptional({ type: 'integer', nullable: true, example: 15 })
  @Nullable()
  @IsInt()
  @Min(1)
  @Max(DAY_MINUTES)
  repeatMinutes?: number | null;

  /** Who else is told of an alarm that nobody acknowledges; null: nobody. */
  @ApiPropertyOptional({ type: AlarmEscalation, nullable: true })
  @Nullable()
  @IsObject()
  @ValidateNested()
  @Type(() => AlarmEscalation)
  escalation?: AlarmEscalation | null;

  /** Holds all alarms back for so long from now; null: no longer. */
  @ApiPropertyOptional({ type: 'integer', nullable: true, example: 15 })
  @Nullable()
  @IsInt()
  @Min(1)
  @Max(DAY_MINUTES)
  muteMinutes?: number | null;
}

export class PatchNotification {
  @IsDefined()
  @IsObject()
  @ValidateNested()
  @Type(() => NotificationSpecPatch)
  spec!: NotificationSpecPatch;
}

export class MailServerView {
  host!: string;

  @ApiProperty({ type: 'integer' })
  port!: number;

  from!: string;
}

export class NotificationSpecView {
  enabled!: boolean;

  @ApiProperty({ type: [String] })
  emails!: string[];

  @ApiProperty({ type: [String], example: ['447700900123'] })
  phones!: string[];

  sender!: string;

  @ApiProperty({ enum: SEVERITIES })
  leastSeverity!: (typeof SEVERITIES)[number];

  @ApiProperty({ type: MailServerView, nullable: true })
  mail!: MailServerView | null;

  @ApiProperty({ type: AlarmProviderView, nullable: true })
  provider!: AlarmProviderView | null;

  @ApiProperty({ type: AlarmSnmpView, nullable: true })
  snmp!: AlarmSnmpView | null;

  @ApiProperty({ type: 'integer', nullable: true })
  repeatMinutes!: number | null;

  @ApiProperty({ type: AlarmEscalation, nullable: true })
  escalation!: AlarmEscalation | null;
}

export class NotificationView extends ObjectView {
  spec!: NotificationSpecView;

  status!: NotificationStatusView;
}

/** How a trial went for one of those who are told. */
export class NotifiedView {
  @ApiProperty({ enum: WAYS })
  way!: Way;

  @ApiProperty({ example: '+447700900123' })
  to!: string;

  /** False: it did not work. */
  ok!: boolean;

  detail!: string;
}

export class NotificationTrialView {
  @ApiProperty({ type: [NotifiedView] })
  items!: NotifiedView[];
}
