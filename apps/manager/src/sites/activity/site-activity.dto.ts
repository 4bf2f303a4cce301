import { ApiProperty } from '@nestjs/swagger';
import { FailureView } from '../../records/operations/operation.dto.js';
import { OPERATION_STATES, type OperationState } from '../../records/operations/operation.js';

/** An operation on a site or on one of its objects. */
export class SiteActivityView {
  /** The id of the operation. */
  id!: string;

  @ApiProperty({ example: 'database.dump' })
  kind!: string;

  @ApiProperty({ example: 'Dump the database shop_wp' })
  title!: string;

  /** The name of the object, such as a mailbox. Null for the site itself. */
  objectName!: string | null;

  @ApiProperty({ enum: OPERATION_STATES, enumName: 'OperationState' })
  state!: OperationState;

  /** True while the operation waits for its turn on a node. It can be cancelled until then. */
  isQueued!: boolean;

  /** Who started the operation. Null if the caller may not read the operation itself. */
  userName!: string | null;

  createdAt!: Date;

  /** How long the operation took, or has been running. */
  durationMs!: number;

  /** What was done, and where the written and the replaced data is. Empty if `userName` is null. */
  @ApiProperty({ type: [String] })
  notes!: string[];

  /** Why the operation failed. Null if `userName` is null. */
  @ApiProperty({ type: FailureView, nullable: true })
  error!: FailureView | null;
}
