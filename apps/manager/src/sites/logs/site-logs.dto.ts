import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import { IsIn, IsInt, IsRFC3339, Max, Min } from 'class-validator';
import { LOG_LINES_MAX, LOG_SEARCH_MAX_LENGTH, SITE_LOGS, type SiteLog } from '#libs/contracts';
import { IsLine, Optional } from '../../platform/http/bodies/text.js';

export class SiteLogsQuery {
  /** Only this log. By default, all three. */
  @ApiPropertyOptional({ enum: SITE_LOGS, enumName: 'SiteLog' })
  @Optional()
  @IsIn(SITE_LOGS)
  log?: SiteLog;

  /** Only lines that contain this text, in any letter case. */
  @Optional()
  @IsLine(LOG_SEARCH_MAX_LENGTH)
  search?: string;

  /** Only lines after this time. To follow the logs, send the `until` of the previous answer. */
  @ApiPropertyOptional({ format: 'date-time' })
  @Optional()
  @IsRFC3339({ message: 'must be a time such as 2026-12-21T19:30:00Z' })
  after?: string;

  /** The number of lines. If more lines match, the newest are returned. */
  @ApiPropertyOptional({ default: 100, minimum: 1, maximum: LOG_LINES_MAX, type: 'integer' })
  @Optional()
  @Type(() => Number)
  @IsInt()
  @Min(1)
  @Max(LOG_LINES_MAX)
  limit = 100;
}

export class SiteLogLineView {
  at!: Date;

  @ApiProperty({ example: 'node-1' })
  node!: string;

  /** `access` and `error` are the logs of nginx. */
  @ApiProperty({ enum: SITE_LOGS, enumName: 'SiteLog' })
  log!: SiteLog;

  text!: string;
}

export class UnreadNodeView {
  @ApiProperty({ example: 'node-2' })
  node!: string;

  reason!: string;
}

export class SiteLogsView {
  /** Oldest first. */
  @ApiProperty({ type: [SiteLogLineView] })
  lines!: SiteLogLineView[];

  /** The time up to which the logs were read. It is a few seconds ago, because nginx buffers its lines. */
  until!: Date;

  /** The app servers whose lines are missing. */
  @ApiProperty({ type: [UnreadNodeView] })
  unreadNodes!: UnreadNodeView[];
}

export class TrafficPeriodView {
  /** A day such as `2026-12-21`, or a month such as `2026-12`, in UTC. */
  @ApiProperty({ example: '2026-12-21' })
  period!: string;

  @ApiProperty({ type: 'integer' })
  requests!: number;

  /** With headers, and without the overhead of TLS and TCP. */
  @ApiProperty({ type: 'integer' })
  receivedBytes!: number;

  @ApiProperty({ type: 'integer' })
  sentBytes!: number;

  /** The requests that PHP or the page cache answered, while the cache was in use. */
  @ApiProperty({ type: 'integer' })
  pageRequests!: number;

  /** How many of `pageRequests` the page cache answered. */
  @ApiProperty({ type: 'integer' })
  cacheHits!: number;
}

export class SiteTrafficView {
  /** Each of the last 31 days, oldest first. */
  @ApiProperty({ type: [TrafficPeriodView] })
  days!: TrafficPeriodView[];

  /** The last 24 months that had traffic, oldest first. */
  @ApiProperty({ type: [TrafficPeriodView] })
  months!: TrafficPeriodView[];
}
