import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { ArrayMaxSize, ArrayMinSize, ArrayUnique, IsArray, IsBoolean, IsInt, Matches, Max, Min } from 'class-validator';
import { ULID } from '#libs/domain';
import { Optional } from '../../platform/http/bodies/text.js';
import { OperationView } from '../../records/operations/operation.dto.js';
import { DirectoryName, IsDirectoryName } from '../stores/directory-name.js';

const SITES_MAX = 1000;
const KEPT_DAYS = { usual: 7, max: 365 } as const;
const PAUSE_SECONDS = { usual: 30, min: 5, max: 600 } as const;

export class MoveSite {
  /** Name of the target store. */
  @DirectoryName('fast')
  store!: string;

  /** How many days the copy on the old store is kept, which makes moving back quick. 0 deletes it immediately. */
  @ApiPropertyOptional({ type: 'integer', minimum: 0, maximum: KEPT_DAYS.max, default: KEPT_DAYS.usual })
  @Optional()
  @IsInt()
  @Min(0)
  @Max(KEPT_DAYS.max)
  keepDays: number = KEPT_DAYS.usual;

  /** The longest allowed pause. A pause that would take longer is aborted and retried later. */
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
  /**
   * If true, all sites (at most 64) switch to the new store in one shared pause, and a failure of one site cancels the
   * move of all. If false, the sites move one after the other.
   */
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

  /** Moves all sites of this store, instead of those in `sites`. Sites that cannot move are listed in the response. */
  @ApiPropertyOptional({ example: 'main' })
  @Optional()
  @IsDirectoryName()
  from?: string;
}

export class PlannedMoveView {
  id!: string;

  @ApiProperty({ example: 'shop' })
  name!: string;

  @ApiProperty({ example: 'shop.example' })
  title!: string;

  /** The store that the site leaves. */
  @ApiProperty({ example: 'main' })
  from!: string;

  @ApiProperty({ type: 'integer', format: 'int64' })
  bytes!: number;

  @ApiProperty({ type: 'integer' })
  files!: number;

  /**
   * False if the site is on an external NFS server, which does not report its size. Then `bytes` and `files` are 0, and
   * the times are lower bounds.
   */
  isSizeKnown!: boolean;

  /** The estimated duration of the move. */
  @ApiProperty({ type: 'integer' })
  seconds!: number;

  /** The estimated time during which the site cannot be written to. PHP requests wait during this time. */
  @ApiProperty({ example: 1.6 })
  pauseSeconds!: number;

  /**
   * True if the estimate is based on earlier pauses in this cluster between stores of these kinds. If false, the pause
   * may be much longer.
   */
  isPauseMeasured!: boolean;
}

export class LeftSiteView {
  id!: string;

  @ApiProperty({ example: 'old-shop' })
  name!: string;

  @ApiProperty({ example: 'It is archived. Purge it, or restore it and then move it.' })
  reason!: string;
}

export class SiteMovesView {
  /** Null in a dry run. */
  @ApiProperty({ type: OperationView, nullable: true })
  operation!: OperationView | null;

  @ApiProperty({ type: [PlannedMoveView] })
  items!: PlannedMoveView[];

  /** Sites that stay behind when a whole store is moved. */
  @ApiProperty({ type: [LeftSiteView] })
  left!: LeftSiteView[];

  /** The space that the sites need on the target store. */
  @ApiProperty({ type: 'integer', format: 'int64' })
  neededBytes!: number;

  /** The free space on the target store. */
  @ApiProperty({ type: 'integer', format: 'int64' })
  freeBytes!: number;

  /** The estimated duration of all moves together. */
  @ApiProperty({ type: 'integer' })
  seconds!: number;
}
