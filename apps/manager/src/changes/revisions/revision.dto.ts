import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import { IsIn, IsInt, Max, Min } from 'class-validator';
import { KIND_TYPES } from '#libs/kinds';
import { PageQuery } from '../../platform/http/lists/list.dto.js';
import { Optional } from '../../platform/http/bodies/text.js';
import { ActorView } from '../../records/operations/operation.dto.js';
import type { ConfigurationType } from '../model/configuration-tables.js';
import { REVISION_STATES, type RevisionState } from '../model/revision.js';

export const REVISION_MAX = 2_147_483_647;

/** One applied change to the configuration. */
export class RevisionView {
  /** Increases by one with each applied change. Revision 0 is the state before the first change. */
  @ApiProperty({ type: 'integer', example: 42 })
  number!: number;

  createdAt!: Date;

  @ApiProperty({ example: 'shop: scheduler wlc → rr' })
  title!: string;

  @ApiProperty({ example: 'virtual-service.update' })
  action!: string;

  actor!: ActorView;
  operationId!: string | null;

  /** An `unconfirmed` revision is rolled back automatically unless it is confirmed in time. */
  @ApiProperty({ enum: REVISION_STATES, enumName: 'RevisionState' })
  state!: RevisionState;

  confirmBy!: Date | null;

  /** Why the revision was rolled back or undone. */
  reason!: string | null;

  /** If the action ran in stages, such as a drain and a deletion: its earlier revisions. An undo takes back all. */
  @ApiProperty({ type: 'array', items: { type: 'integer' }, example: [41] })
  stages!: number[];
}

export class ConfigurationObjectView {
  @ApiProperty({ enum: KIND_TYPES, enumName: 'ConfigurationType' })
  type!: ConfigurationType;

  id!: string;

  @ApiProperty({ example: 'shop' })
  name!: string;

  /** Secrets are replaced by placeholders. Equal placeholders mean equal secrets. */
  @ApiProperty({ type: 'object', additionalProperties: true })
  body!: Record<string, unknown>;
}

/** The whole configuration at one revision. */
export class ConfigurationView extends RevisionView {
  @ApiProperty({ type: [ConfigurationObjectView] })
  objects!: ConfigurationObjectView[];
}

export class FieldChangeView {
  @ApiProperty({ example: 'scheduler' })
  field!: string;

  @ApiProperty({ description: 'Any JSON value.', nullable: true, type: 'object', additionalProperties: true })
  before!: unknown;

  @ApiProperty({ description: 'Any JSON value.', nullable: true, type: 'object', additionalProperties: true })
  after!: unknown;
}

export const OBJECT_CHANGES = ['added', 'removed', 'changed'] as const;

export class ComparedObjectView {
  @ApiProperty({ enum: KIND_TYPES, enumName: 'ConfigurationType' })
  type!: ConfigurationType;

  id!: string;

  @ApiProperty({ example: 'shop' })
  name!: string;

  @ApiProperty({ enum: OBJECT_CHANGES, enumName: 'ObjectChange' })
  change!: (typeof OBJECT_CHANGES)[number];

  @ApiProperty({ type: [FieldChangeView] })
  fields!: FieldChangeView[];
}

/** The differences between revision `from` and revision `to`. */
export class ComparisonView {
  @ApiProperty({ type: 'integer' })
  from!: number;

  @ApiProperty({ type: 'integer' })
  to!: number;

  @ApiProperty({ type: [ComparedObjectView] })
  objects!: ComparedObjectView[];
}

/** What a restore or undo does to one object. */
export class EffectView {
  @ApiProperty({ enum: KIND_TYPES, enumName: 'ConfigurationType' })
  type!: ConfigurationType;

  id!: string;

  @ApiProperty({ enum: OBJECT_CHANGES, enumName: 'ObjectChange' })
  change!: (typeof OBJECT_CHANGES)[number];

  @ApiProperty({ example: 'Changes the plan small: Sites from 5 to 3.' })
  text!: string;
}

/** The result of a restore or undo. */
export class RestoredView {
  /** The revision that the configuration went back to. */
  @ApiProperty({ type: 'integer' })
  revision!: number;

  @ApiProperty({ type: [String], example: ['virtual service shop'] })
  objects!: string[];

  /** The objects that could not be restored because their node is no longer a member. */
  @ApiProperty({ type: [String] })
  leftOut!: string[];

  /** What changes, in words. The objects that are deleted come first. */
  @ApiProperty({ type: [EffectView] })
  effects!: EffectView[];
}

export class RevisionsQuery extends PageQuery {
  @ApiPropertyOptional({ enum: REVISION_STATES, enumName: 'RevisionState' })
  @Optional()
  @IsIn(REVISION_STATES)
  state?: RevisionState;
}

export class CompareQuery {
  /** The revision to compare with. */
  @ApiProperty({ type: 'integer', minimum: 0 })
  @Type(() => Number)
  @IsInt()
  @Min(0)
  @Max(REVISION_MAX)
  with!: number;
}
