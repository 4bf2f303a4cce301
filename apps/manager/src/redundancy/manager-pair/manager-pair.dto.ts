import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import { IsDefined, IsIn, IsInt, IsObject, Matches, Max, Min, ValidateNested } from 'class-validator';
import { FALLBACKS } from '#libs/contracts';
import { ULID } from '#libs/domain';
import { IsAddress } from '../../platform/http/bodies/is-address.js';
import { Optional } from '../../platform/http/bodies/text.js';

const PAIR_STATES = ['standalone', 'starting', 'protected', 'unprotected', 'ending'] as const;
const MEMBER_STATES = ['active', 'ready', 'not-ready', 'silent'] as const;

export class ManagerPairSpec {
  /**
   * The node that normally runs the active manager. For a new pair, this must be the node on which the manager runs
   * now.
   */
  @Matches(ULID, { message: 'must be an id' })
  primaryNodeId!: string;

  /** The standby node. */
  @Matches(ULID, { message: 'must be an id' })
  secondaryNodeId!: string;

  /**
   * A free address in a network that both nodes share. It becomes the quorum IP, which always leads to the active
   * manager.
   */
  @ApiProperty({ example: '10.77.0.5' })
  @IsAddress()
  quorumIp!: string;

  /**
   * Whether the manager returns to the primary automatically (failback). Unchanged if omitted; `manual` for a new pair.
   */
  @ApiPropertyOptional({ enum: FALLBACKS })
  @Optional()
  @IsIn(FALLBACKS)
  fallback?: (typeof FALLBACKS)[number];

  /** How long the primary must be ready before an automatic fallback. Unchanged if omitted; 300 for a new pair. */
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

  /** `ready` means that the node has every confirmed change and its manager is standing by. */
  @ApiProperty({ enum: MEMBER_STATES })
  state!: (typeof MEMBER_STATES)[number];

  /** Why the node is not serving, or could not take over. */
  @ApiProperty({ type: String, nullable: true })
  trouble!: string | null;

  /** Paths on the node of the database copies that were saved before each rewind, newest first. */
  @ApiProperty({ type: [String] })
  keptCopies!: string[];

  /** The release of the node's manager. Null if the node or its manager does not answer. */
  @ApiProperty({ type: String, nullable: true })
  version!: string | null;
}

export class ManagerPairStatus {
  /** `protected` means that one node is active and the other is ready to take over. */
  @ApiProperty({ enum: PAIR_STATES })
  state!: (typeof PAIR_STATES)[number];

  /** The writer role to use for a handover or a lock of the manager. */
  @ApiProperty({ type: String, nullable: true })
  roleId!: string | null;

  /** The two nodes, the primary first. */
  @ApiProperty({ type: [ManagerPairMember] })
  members!: ManagerPairMember[];

  /** How the two managers differ in their releases and settings. Absent if there is no pair. */
  @ApiPropertyOptional({ type: [String] })
  differences?: string[];
}

export class ManagerPairView {
  /** The revision of the cluster. */
  @ApiProperty({ type: 'integer' })
  revision!: number;

  /** Null if there is no pair. */
  @ApiProperty({ type: ManagerPairSpec, nullable: true })
  spec!: ManagerPairSpec | null;

  status!: ManagerPairStatus;
}
