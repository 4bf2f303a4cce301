import { ApiProperty } from '@nestjs/swagger';
import { MACHINE_STATES, type MachineState } from '../../fleet/machines/machine.js';
import { IsJoinKey } from '../joining/joining.dto.js';

export class DecodeJoinKey {
  /** The join key shown on the node. White space is ignored. */
  @ApiProperty({ example: 'dk1.571.1f0c2a9b.eyJ2ZXJzaW9uIjoxLCJub2RlSWQiOiIwMUo5…' })
  @IsJoinKey()
  joinKey!: string;
}

/** The contents of a join key, without its secret. */
export class JoinKeyView {
  @ApiProperty({ type: 'integer', example: 1 })
  version!: number;

  nodeId!: string;

  @ApiProperty({ example: 'node-3' })
  hostname!: string;

  @ApiProperty({ type: [String], example: ['10.77.0.23'] })
  addresses!: string[];

  /** The port on which the node's agent listens for the manager. */
  @ApiProperty({ type: 'integer', example: 7480 })
  port!: number;

  /** SHA-256 of the node's certificate. "directorate-agent setup" shows the same value. */
  fingerprint!: string;

  expiresAt!: string;

  /** The cluster that the node already belongs to, or null. */
  clusterId!: string | null;

  /** The node's state in this cluster. Null if the cluster does not know the node. */
  @ApiProperty({ enum: MACHINE_STATES, enumName: 'MembershipState', nullable: true })
  membership!: MachineState | null;
}
