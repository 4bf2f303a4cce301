import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import { IsInt, IsObject, Max, Min, ValidateNested } from 'class-validator';
import { ObjectView } from '../../platform/http/bodies/object.dto.js';
import { Optional } from '../../platform/http/bodies/text.js';

const COUNT_MAX = 1_000_000;

export class ChangeControlSpecPatch {
  /** The number of revisions to keep. The current revision is always kept. */
  @ApiPropertyOptional({ type: 'integer', minimum: 1, maximum: 100_000 })
  @Optional()
  @IsInt()
  @Min(1)
  @Max(100_000)
  keptRevisions?: number;

  /** Revisions of this many days are kept, even if they are more than `keptRevisions`. */
  @ApiPropertyOptional({ type: 'integer', minimum: 1, maximum: 3650 })
  @Optional()
  @IsInt()
  @Min(1)
  @Max(3650)
  keptDays?: number;

  /** How many revisions a customer, or a viewer with a grant on a site, may create in 24 hours. */
  @ApiPropertyOptional({ type: 'integer', minimum: 1, maximum: COUNT_MAX })
  @Optional()
  @IsInt()
  @Min(1)
  @Max(COUNT_MAX)
  ownerChangesPerDay?: number;

  /** The most services that one change may modify or remove without `confirmBlastRadius`. */
  @ApiPropertyOptional({ type: 'integer', minimum: 0, maximum: COUNT_MAX })
  @Optional()
  @IsInt()
  @Min(0)
  @Max(COUNT_MAX)
  maxServices?: number;

  /**
   * The number of servers that one change may always take out of traffic. A change may take out more servers if they
   * are at most `maxServerPercent` percent of all servers.
   */
  @ApiPropertyOptional({ type: 'integer', minimum: 0, maximum: COUNT_MAX })
  @Optional()
  @IsInt()
  @Min(0)
  @Max(COUNT_MAX)
  maxServers?: number;

  @ApiPropertyOptional({ type: 'integer', minimum: 0, maximum: 100 })
  @Optional()
  @IsInt()
  @Min(0)
  @Max(100)
  maxServerPercent?: number;
}

export class PatchChangeControl {
  @ApiProperty({ type: ChangeControlSpecPatch })
  @IsObject()
  @ValidateNested()
  @Type(() => ChangeControlSpecPatch)
  spec!: ChangeControlSpecPatch;
}

export class ChangeControlSpecView {
  @ApiProperty({ type: 'integer', example: 500 })
  keptRevisions!: number;

  @ApiProperty({ type: 'integer', example: 90 })
  keptDays!: number;

  @ApiProperty({ type: 'integer', example: 1000 })
  ownerChangesPerDay!: number;

  @ApiProperty({ type: 'integer', example: 10 })
  maxServices!: number;

  @ApiProperty({ type: 'integer', example: 50 })
  maxServers!: number;

  @ApiProperty({ type: 'integer', example: 25 })
  maxServerPercent!: number;
}

/** The blast radius limits for changes, and how many revisions are kept. */
export class ChangeControlView extends ObjectView {
  spec!: ChangeControlSpecView;
}
