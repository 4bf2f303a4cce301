import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import { IsDefined, IsIn, IsInt, IsObject, Matches, Max, Min, ValidateNested } from 'class-validator';
import { FALLBACKS } from '#libs/contracts';
import { ULID } from '#libs/domain';
import { IsAddress } from '../../load-balancing/addresses/is-address.js';
import { Optional } from '../../platform/http/bodies/text.js';

const PAIR_STATES = ['standalone', 'starting', 'protected', 'unprotected', 'ending'] as const;
const MEMBER_STATES = ['active', 'ready', 'not-ready', 'silent'] as const;

export class ManagerPairSpec {
  /** The node where the manager belongs. When the pair is set up: the one on which it runs. */
  @Matches(ULID, { message: 'must be an id' })
  primaryNodeId!: string;

  /** The node that stands by. */
  @Matches(ULID, { message: 'must be an id' })
  secondaryNodeId!: string;

  /** A free address in a network of both nodes. It becomes the quorum IP, and leads to the manager that serves. */
  @ApiProperty({ example: '10.77.0.5' })
  @IsAddress()
  quorumIp!: string;

  /** Whether the manager returns to the primary by itself. Absent: as it is, at first `manual`. */
  @ApiPropertyOptional({ enum: FALLBACKS })
  @Optional()
  @IsIn(FALLBACKS)
  fallback?: (typeof FALLBACKS)[number];

  /** How long the primary has to be ready before that. Absent: as it is, at first 300. */
  @ApiPropertyOptional({ type: 'integer', minimum: 0, maximum: 86_400 })
  @Optional()
  @IsInt()
  @Min(0)
  @Max(86_400)
  stableSeconds?: number;
}

export class SetManagerPair {
  @IsDefined()
  @IsObject()
  @ValidateNested()
  @Type(() => ManagerPairSpec)
  spec!: ManagerPairSpec;
}

export class ManagerPairMember {
  nodeId!: string;
  name!: string;

  /** `ready`: it has every confirmed change, and its manager waits. */
  @ApiProperty({ enum: MEMBER_STATES })
  state!: (typeof MEMBER_STATES)[number];

  /** Why it does not serve, or could not take over. */
  @ApiProperty({ type: String, nullable: true })
  trouble!: string | null;

  /** Paths on that node: its database as it was before each rewind, the newest first. */
  @ApiProperty({ type: [String] })
  keptCopies!: string[];
}

export class ManagerPairStatus {
  /** `protected`: one node serves and the other has all that it needs to take over. */
  @ApiProperty({ enum: PAIR_STATES })
  state!: (typeof PAIR_STATES)[number];

  /** The writer role by which the manager is handed over or locked. */
  @ApiProperty({ type: String, nullable: true })
  roleId!: string | null;

  /** The primary first. */
  @ApiProperty({ type: [ManagerPairMember] })
  members!: ManagerPairMember[];
}

export class ManagerPairView {
  /** That of the cluster. */
  @ApiProperty({ type: 'integer' })
  revision!: number;

  /** Null: there is no pair. */
  @ApiProperty({ type: ManagerPairSpec, nullable: true })
  spec!: ManagerPairSpec | null;

  status!: ManagerPairStatus;
}
