import { ApiProperty } from '@nestjs/swagger';
import { findLagSeconds, type ServiceCondition } from './service-conditions.js';

/** How far the standby of a database pair has come. */
export class DatabaseStandbyView {
  /** The name of its node. */
  node!: string;

  version!: string;

  /** The GTID position up to which it has received the writes. */
  receivedPosition!: string;

  /** The GTID position up to which it has applied them. */
  appliedPosition!: string;

  /** The transactions that it has received but not yet applied. */
  @ApiProperty({ type: 'integer' })
  pendingTransactions!: number;

  /** For how long the oldest pending transaction has waited. Null if none waits, but some may not have been received. */
  @ApiProperty({ type: 'integer', nullable: true })
  lagSeconds!: number | null;

  /** The database whose transaction holds up the others, if that is known. */
  database!: string | null;

  /** The site that owns that database. */
  site!: string | null;
}

export function toStandbyView(condition: ServiceCondition): DatabaseStandbyView | null {
  if (condition.standby === null) return null;
  const { busyWith, stall: _stall, ...progress } = condition.standby;
  return { ...progress, lagSeconds: findLagSeconds(condition), database: busyWith };
}
