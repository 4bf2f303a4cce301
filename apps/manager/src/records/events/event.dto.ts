import { ApiProperty, ApiPropertyOptional, IntersectionType } from '@nestjs/swagger';
import { IsIn, Matches } from 'class-validator';
import { OBSERVED_STATES, type ObservedState } from '#libs/domain';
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

/** Describes the values that `since` accepts. Unix timestamps are not accepted, because they look like ids. */
export const SINCE = 'an event id, or a time with a time zone such as 2026-11-21T10:00:00Z';

export class EventFilterQuery {
  /** Only events after this event id or time, such as `2026-11-21T10:00:00Z`. The list is then sorted oldest first. */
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

  /** Only events about objects of this type. */
  @ApiPropertyOptional({ enum: EVENT_SUBJECT_TYPES, enumName: 'EventSubjectType' })
  @Optional()
  @IsIn(EVENT_SUBJECT_TYPES)
  subjectType?: EventSubject['type'];

  /** Only events about the object with this id. */
  @Optional()
  @Matches(/^[0-9A-Za-z-]{1,64}$/, { message: 'must be an id' })
  subjectId?: string;

  /** Include configuration changes. By default they are omitted, unless `type` asks for them. */
  @ApiPropertyOptional({ default: false, type: 'boolean' })
  @Optional()
  @IsTruth()
  configuration?: boolean;

  /**
   * Show one event per incident. State changes that an alarm event also reports are omitted, unless `type` asks for
   * them.
   */
  @ApiPropertyOptional({ default: false, type: 'boolean' })
  @Optional()
  @IsTruth()
  brief?: boolean;
}

export class EventStreamQuery extends EventFilterQuery {
  /**
   * Send a `beat` event every 5 seconds, so that a browser can detect a dead connection. Browsers do not pass
   * keep-alive comments to scripts.
   */
  @ApiPropertyOptional({ default: false, type: 'boolean' })
  @Optional()
  @IsTruth()
  beats = false;
}

export class EventsQuery extends IntersectionType(EventFilterQuery, PageQuery) {}

export class EventView {
  /** Increases with each event. Use it to resume a stream. */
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

  /** The new state, in the events `node-state-changed` and `service-state-changed`. */
  @ApiPropertyOptional({ enum: OBSERVED_STATES, enumName: 'ObservedState' })
  state?: ObservedState;

  /** The commands that the node ran in response. */
  @ApiProperty({ type: [String] })
  steps!: string[];
}
