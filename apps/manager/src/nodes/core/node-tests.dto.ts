import { ApiProperty } from '@nestjs/swagger';
import { MACHINE_ROLES, type MachineRole } from '#libs/domain';

const RESULTS = ['pass', 'warn', 'fail'] as const;

export class CheckView {
  @ApiProperty({ example: 'clock-skew' })
  check!: string;

  @ApiProperty({ example: 'The clocks agree' })
  title!: string;

  @ApiProperty({ enum: RESULTS, enumName: 'CheckOutcome' })
  result!: (typeof RESULTS)[number];

  @ApiProperty({ example: 'The node is 3 ms ahead (± 2 ms); up to 500 ms is acceptable.' })
  measured!: string;

  /** How to fix the problem. Empty if the check passed. */
  fix!: string;

  /**
   * A command to run on the node that fixes the problem or shows its cause. Null if the check passed or no command
   * helps.
   */
  @ApiProperty({ type: 'string', nullable: true, example: 'apt-get install -y chrony' })
  command!: string | null;
}

/** The report of one test. */
export class NodeTestView {
  id!: string;
  createdAt!: Date;
  operationId!: string;
  nodeId!: string;
  hostname!: string;

  @ApiProperty({ enum: MACHINE_ROLES, enumName: 'MachineRole', isArray: true })
  roles!: MachineRole[];

  /**
   * The worst result of all checks. `pass`: the node can be added. `warn`: it can be added with `acceptWarnings`.
   * `fail`: it cannot be added.
   */
  @ApiProperty({ enum: RESULTS, enumName: 'CheckOutcome' })
  verdict!: (typeof RESULTS)[number];

  @ApiProperty({ type: [CheckView] })
  checks!: CheckView[];
}
