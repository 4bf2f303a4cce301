import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { ArrayMaxSize, ArrayMinSize, ArrayUnique, IsArray, IsBoolean, IsIn, Matches } from 'class-validator';
import { MOST_PACKAGES, RELEASE_VERSION } from '#libs/contracts';
import { ULID } from '#libs/domain';
import { Optional } from '../../../platform/http/bodies/text.js';
import { Between } from '../../model/fields.js';
import { RUN_KINDS, type RunKind } from '../rules/run.js';

const MOST_NODES = 1000;
const SECONDS = { required: false, unit: 'seconds' } as const;

class RollingRunOptions {
  /** If true, the run only prepares each node, and waits for you to reboot or upgrade it. */
  @Optional()
  @IsBoolean()
  manual?: boolean;

  /** How long to wait for the connections of a node to end. Defaults to 1200. */
  @Optional()
  @Between(0, 86_400, SECONDS)
  drainSeconds?: number;

  /** If true, connections that outlast `drainSeconds` are cut. Otherwise they stop the run. */
  @Optional()
  @IsBoolean()
  cutConnections?: boolean;

  /** How long to wait for anything else, such as a node that boots or a replica that catches up. Defaults to 1200. */
  @Optional()
  @Between(10, 86_400, SECONDS)
  timeoutSeconds?: number;

  /** How long a node must stay healthy before the next node's turn. Defaults to 15. */
  @Optional()
  @Between(0, 3600, SECONDS)
  settleSeconds?: number;
}

export class StartRollingRun extends RollingRunOptions {
  @ApiProperty({ enum: RUN_KINDS, enumName: 'RollingRunKind' })
  @IsIn(RUN_KINDS)
  kind!: RunKind;

  /** The nodes to reboot or upgrade. Defaults to all nodes. The run chooses their order. */
  @ApiPropertyOptional({ type: [String], minItems: 1, maxItems: MOST_NODES })
  @Optional()
  @IsArray()
  @ArrayMinSize(1)
  @ArrayMaxSize(MOST_NODES)
  @ArrayUnique()
  @Matches(ULID, { each: true, message: 'must be ids of nodes' })
  nodeIds?: string[];

  /**
   * The uploaded packages of one release, which the manager serves to the nodes. Without them, each node installs from
   * its own apt sources.
   */
  @ApiPropertyOptional({ type: [String], minItems: 1, maxItems: MOST_PACKAGES })
  @Optional()
  @IsArray()
  @ArrayMinSize(1)
  @ArrayMaxSize(MOST_PACKAGES)
  @Matches(ULID, { each: true, message: 'must be ids of uploaded packages' })
  packageIds?: string[];

  /**
   * The version to upgrade to. Defaults to that of the packages. Without packages, it defaults to the newest version in
   * the apt sources of the manager's node if that node is part of the run, and otherwise to the manager's version.
   */
  @ApiPropertyOptional({ example: '0.3.1', pattern: RELEASE_VERSION.source })
  @Optional()
  @Matches(RELEASE_VERSION, { message: 'must be a version such as 0.3.1' })
  version?: string;

  /** If true, the outages that the plan lists are accepted. Any other outage still stops the run. */
  @Optional()
  @IsBoolean()
  acceptOutage?: boolean;
}

/** Options that are left out stay as they were. */
export class ResumeRollingRun extends RollingRunOptions {
  /** If true, the run continues with the next node. The node at which it stopped is left as it is. */
  @Optional()
  @IsBoolean()
  skip?: boolean;

  /** If true, the outages that the current node would cause now are accepted. */
  @Optional()
  @IsBoolean()
  acceptOutage?: boolean;
}
