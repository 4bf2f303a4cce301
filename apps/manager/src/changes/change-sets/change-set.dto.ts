import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import { ArrayMaxSize, IsArray, IsIn, IsInt, IsObject, Matches, Min, ValidateNested } from 'class-validator';
import { ULID } from '#libs/domain';
import { KIND_TYPES } from '#libs/kinds';
import { PageQuery } from '../../platform/http/lists/list.dto.js';
import { ObjectView } from '../../platform/http/bodies/object.dto.js';
import { IsLine, Nullable, Optional } from '../../platform/http/bodies/text.js';
import { ActorView } from '../../records/operations/operation.dto.js';
import { FieldChangeView } from '../revisions/revision.dto.js';
import { EDIT_ACTIONS, type EditAction } from '../kinds/configuration-kind.js';
import type { ConfigurationType } from '../model/configuration-tables.js';
import { SET_STATES, type SetState } from './change-set.js';

export class NewChangeSet {
  /** The purpose of the change set. It becomes the title of the operation and the revision. */
  @ApiProperty({ example: 'Move the shop to the new nodes', maxLength: 200 })
  @IsLine(200)
  @Matches(/\S/, { message: 'must not be blank' })
  title!: string;
}

export class NewChangeSetItem {
  @ApiProperty({ enum: EDIT_ACTIONS, enumName: 'ChangeSetAction' })
  @IsIn(EDIT_ACTIONS)
  action!: EditAction;

  @ApiProperty({ enum: KIND_TYPES, enumName: 'ChangeSetResource' })
  @IsIn(KIND_TYPES)
  resource!: ConfigurationType;

  /**
   * The id of the object to change or delete. Omit it for a new object: the set assigns an id, which later items can
   * refer to.
   */
  @Optional()
  @Matches(ULID, { message: 'must be an id' })
  id?: string;

  /** The virtual service that a new real server belongs to. */
  @Optional()
  @Matches(ULID, { message: 'must be the id of a virtual service' })
  virtualServiceId?: string;

  /** The request body, in the same format as for the object's own endpoint. */
  @ApiPropertyOptional({ type: 'object', additionalProperties: true, nullable: true })
  @Nullable()
  @IsObject()
  body?: object | null;

  /**
   * The revision of the object that this edit is based on. Defaults to the object's current revision. The change set is
   * rejected if the object has changed since that revision.
   */
  @ApiPropertyOptional({ type: 'integer', minimum: 0 })
  @Optional()
  @IsInt()
  @Min(0)
  revision?: number;
}

export const EDITS_MAX = 10_000;

/** Edits to apply immediately, without creating a change set first. */
export class ApplyEdits extends NewChangeSet {
  /** Without edits, the operation waits for the nodes that have not confirmed the last set with this title. */
  @ApiProperty({ type: [NewChangeSetItem], maxItems: EDITS_MAX })
  @IsArray()
  @ArrayMaxSize(EDITS_MAX)
  @IsObject({ each: true })
  @ValidateNested({ each: true })
  @Type(() => NewChangeSetItem)
  items!: NewChangeSetItem[];
}

export class ChangeSetItemView {
  id!: string;

  @ApiProperty({ enum: EDIT_ACTIONS, enumName: 'ChangeSetAction' })
  action!: EditAction;

  @ApiProperty({ enum: KIND_TYPES, enumName: 'ChangeSetResource' })
  resource!: ConfigurationType;

  /** The id of the object. For `create`, this is the id that the new object will get. */
  objectId!: string;

  virtualServiceId!: string | null;

  /** The revision of the object that the edit is based on. Null for new objects. */
  @ApiProperty({ type: 'integer', nullable: true })
  revision!: number | null;

  /** The request body, with secrets removed. */
  @ApiProperty({ type: 'object', additionalProperties: true, nullable: true })
  body!: object | null;
}

/** Edits that are applied together or not at all. */
export class ChangeSetView extends ObjectView {
  @ApiProperty({ example: 'Move the shop to the new nodes' })
  title!: string;

  @ApiProperty({ enum: SET_STATES, enumName: 'ChangeSetState' })
  state!: SetState;

  actor!: ActorView;
  operationId!: string | null;
  appliedAt!: Date | null;

  @ApiProperty({ type: [ChangeSetItemView] })
  items!: ChangeSetItemView[];
}

/** The effect of one item of a change set. */
export class ItemEffectView {
  /** The index of the item in the set. */
  @ApiProperty({ type: 'integer', minimum: 0 })
  item!: number;

  @ApiProperty({ example: 'shop' })
  name!: string;

  /** False if the object already matches the item. */
  changed!: boolean;

  /** The fields that differ. Secrets are replaced by placeholders. */
  @ApiProperty({ type: [FieldChangeView] })
  fields!: FieldChangeView[];
}

export class AppliedChangeSetView extends ChangeSetView {
  /** What each item did, or would do in a dry run. */
  @ApiProperty({ type: [ItemEffectView] })
  effects!: ItemEffectView[];
}

export class ChangeSetsQuery extends PageQuery {
  @ApiPropertyOptional({ enum: SET_STATES, enumName: 'ChangeSetState' })
  @Optional()
  @IsIn(SET_STATES)
  state?: SetState;
}
