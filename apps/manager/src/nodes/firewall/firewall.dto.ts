import { ApiProperty } from '@nestjs/swagger';

const STATES = ['off', 'on', 'unconfirmed', 'applying', 'rolled-back', 'suspended', 'failed', 'unknown'] as const;

export class TrafficRuleView {
  @ApiProperty({ example: 'NFS' })
  purpose!: string;

  @ApiProperty({ enum: ['allow', 'block'], enumName: 'FirewallAction' })
  action!: 'allow' | 'block';

  @ApiProperty({ type: [String], example: ['tcp/2049'] })
  ports!: string[];

  /** Addresses, networks or the word `members`. Empty means anyone. */
  @ApiProperty({ type: [String] })
  sources!: string[];

  /** Empty means every address of the node. */
  @ApiProperty({ type: [String] })
  destinations!: string[];

  @ApiProperty({ type: 'string', nullable: true })
  interface!: string | null;
}

export class NodeFirewallView {
  nodeId!: string;
  name!: string;

  @ApiProperty({ enum: STATES, enumName: 'FirewallState' })
  state!: (typeof STATES)[number];

  /** Why the node's firewall is not as configured. */
  @ApiProperty({ type: 'string', nullable: true })
  reason!: string | null;

  /** The rules that the node has, or would have with the firewall on. SSH is listed only while it is on. */
  @ApiProperty({ type: [TrafficRuleView] })
  rules!: TrafficRuleView[];
}

export class FirewallStatusView {
  enabled!: boolean;

  /** The revision that is rolled back at `confirmBy` unless it is confirmed. */
  @ApiProperty({ type: 'integer', nullable: true })
  unconfirmedRevision!: number | null;

  @ApiProperty({ type: 'string', format: 'date-time', nullable: true })
  confirmBy!: Date | null;

  /** The addresses and networks for which the source `members` stands. */
  @ApiProperty({ type: [String] })
  members!: string[];

  @ApiProperty({ type: [NodeFirewallView] })
  nodes!: NodeFirewallView[];
}

export class CutOffListenerView {
  program!: string;
  protocol!: string;
  address!: string;

  @ApiProperty({ type: 'integer' })
  port!: number;

  isOpenToMembers!: boolean;
}

export class NodeFirewallCheckView {
  nodeId!: string;
  name!: string;

  /** Why the node could not be checked. Its lists are then empty. */
  @ApiProperty({ type: 'string', nullable: true })
  error!: string | null;

  @ApiProperty({ type: 'integer', isArray: true })
  sshPorts!: number[];

  /** The listening programs that the firewall cuts off. */
  @ApiProperty({ type: [CutOffListenerView] })
  cutOff!: CutOffListenerView[];

  /** The commands that add what an active ufw or firewalld lacks. The node wrote them, so read them first. */
  @ApiProperty({ type: [String] })
  missingCommands!: string[];
}

export class FirewallCheckView {
  @ApiProperty({ type: [NodeFirewallCheckView] })
  nodes!: NodeFirewallCheckView[];
}
