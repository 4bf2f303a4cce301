import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsIn } from 'class-validator';
import { PageQuery } from '../../platform/http/lists/list.dto.js';
import { ObjectView } from '../../platform/http/bodies/object.dto.js';
import { Optional } from '../../platform/http/bodies/text.js';
import { ActorView, SubjectView } from '../operations/operation.dto.js';
import { ALARM_CODES, type AlarmCode } from './alarm.js';

const LISTED = ['raised', 'all'] as const;

export class AlarmsQuery extends PageQuery {
  /** `raised` lists only alarms that have not been cleared. */
  @ApiPropertyOptional({ enum: LISTED, default: 'raised' })
  @Optional()
  @IsIn(LISTED)
  state: (typeof LISTED)[number] = 'raised';
}

/** Instructions for the admin on call. */
export class RunbookView {
  /** What the alarm means. */
  meaning!: string;

  /** What visitors notice, and what else does not work while the alarm is raised. */
  effect!: string;

  /** What to do, in order. */
  @ApiProperty({ type: [String] })
  steps!: string[];
}

export class AffectedSiteView {
  id!: string;

  @ApiProperty({ example: 'shop.example' })
  title!: string;
}

export class AffectedSitesView {
  @ApiProperty({ type: 'integer' })
  count!: number;

  /** The first ten. */
  @ApiProperty({ type: [AffectedSiteView] })
  sites!: AffectedSiteView[];

  @ApiProperty({ example: 'Affected: blog.example, shop.example.' })
  text!: string;
}

export class AlarmView extends ObjectView {
  @ApiProperty({ enum: ALARM_CODES, enumName: 'AlarmCode' })
  code!: AlarmCode;

  @ApiProperty({ enum: ['warning', 'error'] })
  severity!: string;

  /**
   * True if clients of a store, a site, SMS or a writer role are not being served. `/health` reports `down` while such
   * an alarm is raised, even if it is acknowledged.
   */
  isOutage!: boolean;

  subject!: SubjectView;

  @ApiProperty({ example: 'node-1 is unknown: node-1 has been silent for 11 s.' })
  message!: string;

  /** A suggested next step. */
  hint!: string;

  /** The sites that do not work now, or may not work, because of the alarm's subject. Null if there are none. */
  @ApiProperty({ type: AffectedSitesView, nullable: true })
  affectedSites!: AffectedSitesView | null;

  runbook!: RunbookView;

  /** How many times the problem was detected since the alarm was raised. */
  @ApiProperty({ type: 'integer' })
  occurrences!: number;

  lastAt!: Date;
  clearedAt!: Date | null;
  acknowledgedAt!: Date | null;

  @ApiProperty({ type: ActorView, nullable: true })
  acknowledgedBy!: ActorView | null;
}
