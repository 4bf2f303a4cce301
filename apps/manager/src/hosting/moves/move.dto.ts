import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { ArrayMaxSize, ArrayMinSize, ArrayUnique, IsArray, IsBoolean, IsInt, Matches, Max, Min } from 'class-validator';
import { ULID } from '#libs/domain';
import { Optional } from '../../platform/http/bodies/text.js';
import { OperationView } from '../../records/operations/operation.dto.js';
import { FolderName, IsFolderName } from '../folder-name.js';

const SITES_MAX = 1000;
const KEPT_DAYS = { usual: 7, max: 365 } as const;
const PAUSE_SECONDS = { usual: 30, min: 5, max: 600 } as const;

export class MoveSite {
  /** Name of the store where its files shall be. */
  @FolderName('fast')
  store!: string;

  /** Days for which the copy on the former store is kept: moving back is quick as long. 0: it is deleted at once. */
  @ApiPropertyOptional({ type: 'integer', minimum: 0, maximum: KEPT_DAYS.max, default: KEPT_DAYS.usual })
  @Optional()
  @IsInt()
  @Min(0)
  @Max(KEPT_DAYS.max)
  keepDays: number = KEPT_DAYS.usual;

  /** A pause that would take longer is broken off, and tried again later. */
  @ApiPropertyOptional({
    type: 'integer',
    minimum: PAUSE_SECONDS.min,
    maximum: PAUSE_SECONDS.max,
    default: PAUSE_SECONDS.usual,
  })
  @Optional()
  @IsInt()
  @Min(PAUSE_SECONDS.min)
  @Max(PAUSE_SECONDS.max)
  maxPauseSeconds: number = PAUSE_SECONDS.usual;
}

export class MoveStore extends MoveSite {
  /** All sites switch in one common pause, and if one fails all stay; at most 64. Otherwise they move one after the other. */
  @ApiPropertyOptional({ type: Boolean })
  @Optional()
  @IsBoolean()
  together?: boolean;
}

export class MoveSites extends MoveStore {
  /** Ids of the sites. */
  @ApiPropertyOptional({ type: [String], minItems: 1, maxItems: SITES_MAX })
  @Optional()
  @IsArray()
  @ArrayMinSize(1)
  @ArrayMaxSize(SITES_MAX)
  @ArrayUnique()
  @Matches(ULID, { each: true, message: 'must be ids of sites' })
  sites?: string[];

  /** Instead of ids: all sites of this store that can move; the others are named. */
  @ApiPropertyOptional({ example: 'main' })
  @Optional()
  @IsFolderName()
  from?: string;
}

export class PlannedMoveView {
  id!: string;

  @ApiProperty({ example: 'shop' })
  name!: string;

  @ApiProperty({ example: 'shop.example' })
  title!: string;

  /** The store that it leaves. */
  @ApiProperty({ example: 'main' })
  from!: string;

  @ApiProperty({ type: 'integer', format: 'int64' })
  bytes!: number;

  @ApiProperty({ type: 'integer' })
  files!: number;

  /** False: a filer outside has it, and nobody counts there. Then bytes and files are 0, and the times are the least. */
  isSizeKnown!: boolean;

  /** About so long it will take. */
  @ApiProperty({ type: 'integer' })
  seconds!: number;

  /** About so long nobody can write to it; visitors who ask a program wait. */
  @ApiProperty({ example: 1.6 })
  pauseSeconds!: number;

  /** True: the forecast rests on pauses of this cluster between such stores. False: there was none yet, and it may be much longer. */
  isPauseMeasured!: boolean;
}

export class LeftSiteView {
  id!: string;

  @ApiProperty({ example: 'old-shop' })
  name!: string;

  @ApiProperty({ example: 'It is archived. Purge it, or restore it and move it then.' })
  reason!: string;
}

export class SiteMovesView {
  /** Null in a dry run. */
  @ApiProperty({ type: OperationView, nullable: true })
  operation!: OperationView | null;

  @ApiProperty({ type: [PlannedMoveView] })
  items!: PlannedMoveView[];

  /** Sites of a whole store that stay on it. */
  @ApiProperty({ type: [LeftSiteView] })
  left!: LeftSiteView[];

  /** What the other store needs for them. */
  @ApiProperty({ type: 'integer', format: 'int64' })
  neededBytes!: number;

  /** What it has free. */
  @ApiProperty({ type: 'integer', format: 'int64' })
  freeBytes!: number;

  /** About so long all of it will take. */
  @ApiProperty({ type: 'integer' })
  seconds!: number;
}
