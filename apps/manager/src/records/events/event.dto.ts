import { ApiProperty, ApiPropertyOptional, IntersectionType } from '@nestjs/swagger';
import { IsIn, Matches } from 'class-validator';
import { IsTruth } from '../../platform/http/bodies/change.dto.js';
import { PageQuery } from '../../platform/http/lists/list.dto.js';
import { MOMENT } from '../../platform/http/lists/moment.js';
import { Optional } from '../../platform/http/bodies/text.js';
import { SubjectView } from '../operations/operation.dto.js';
import {
  EVENT_SEVERITIES,
  EVENT_SUBJECT_TYPES,
  EVENT_TYPES,
  type EventSeverity,
  type EventSubject,
  type EventType,
} from './event.js';

const POSITION_OR_TIME = new RegExp(`^\\d{1,18}$|${MOMENT.source}`);

/** What `since` takes; seconds since 1970 look like an id. */
export const SINCE = 'the id of an event, or a time with its zone such as 2026-11-21T10:00:00Z';

export class EventFilterQuery {
  /** Only what came after: the id of an event, or a time such as `2026-11-21T10:00:00Z`. Oldest first then. */
  @ApiPropertyOptional({ example: '1042' })
  @Optional()
  @Matches(POSITION_OR_TIME, { message: `must be ${SINCE}` })
  since?: string;

  @ApiPropertyOptional({ enum: EVENT_TYPES, enumName: 'EventType' })
  @Optional()
  @IsIn(EVENT_TYPES)
  type?: EventType;

  @ApiPropertyOptional({ enum: EVENT_SEVERITIES, enumName: 'EventSeverity' })
  @Optional()
  @IsIn(EVENT_SEVERITIES)
  severity?: EventSeverity;

  /** Events about objects of one kind. */
  @ApiPropertyOptional({ enum: EVENT_SUBJECT_TYPES, enumName: 'EventSubjectType' })
  @Optional()
  @IsIn(EVENT_SUBJECT_TYPES)
  subjectType?: EventSubject['type'];

  /** Events about one object. */
  @Optional()
  @Matches(/^[0-9A-Za-z-]{1,64}$/, { message: 'must be an id' })
  subjectId?: string;

  /** True: also what people changed in the configuration. It is left out otherwise, unless its type is asked for. */
  @ApiPropertyOptional({ default: false, type: 'boolean' })
  @Optional()
  @IsTruth()
  configuration?: boolean;

  /** True: one event for an incident. Changes of a state that an alarm's event tells as well are left out, unless their type is asked for. */
  @ApiPropertyOptional({ default: false, type: 'boolean' })
  @Optional()
  @IsTruth()
  brief?: boolean;
}

export class EventStreamQuery extends EventFilterQuery {
  /**
   * An event `beat` every 5 seconds, so that a browser notices a connection that is dead without being closed: comments do not reach
   * the code of a page.
   */
  @ApiPropertyOptional({ default: false, type: 'boolean' })
  @Optional()
  @IsTruth()
  beats = false;
}

export class EventsQuery extends IntersectionType(EventFilterQuery, PageQuery) {}

export class EventView {
  /** Grows with time; a stream is resumed after it. */
  @ApiProperty({ example: '1042' })
  id!: string;

  at!: Date;

  @ApiProperty({ enum: EVENT_TYPES, enumName: 'EventType' })
  type!: EventType;

  @ApiProperty({ enum: EVENT_SEVERITIES, enumName: 'EventSeverity' })
  severity!: EventSeverity;

  subject!: SubjectView;

  @ApiProperty({ example: 'node-1 is unknown: node-1 has been silent for 11 s.' })
  message!: string;

  /** What was done about it, each as a command of the machine. */
  @ApiProperty({ type: [String] })
  steps!: string[];
}
