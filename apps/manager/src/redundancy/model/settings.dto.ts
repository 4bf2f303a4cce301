import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Equals, IsIn } from 'class-validator';
import { IsAddress } from '../../platform/http/bodies/is-address.js';
import { Between } from './fields.js';
import { RoleNodeView } from './role-records.dto.js';

/** The weekdays, in the order in which `Date.getUTCDay` numbers them. */
export const WEEKDAYS = ['sunday', 'monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday'] as const;

/** The hour of the week in which all roles and directors get a failover drill, one after another. */
export class DrillSchedule {
  @ApiProperty({ enum: WEEKDAYS })
  @IsIn(WEEKDAYS)
  weekday!: (typeof WEEKDAYS)[number];

  @Between(0, 23)
  hourUtc!: number;
}

/** Lets the one of two voters that still reaches a router take over. It is not used while there is a witness. */
export class TieBreakerSpec {
  /** A router that answers the pings of both voters. */
  @ApiProperty({ type: 'string', example: '192.0.2.1' })
  @IsAddress()
  routerAddress!: string;

  /** Must be true. If both voters reach the router but not each other, both write, and the writes of one are lost. */
  @ApiProperty({ type: 'boolean' })
  @Equals(true, { message: 'must be true: if both nodes reach the router but not each other, both will write' })
  acceptsSplitBrain!: boolean;
}

export class RedundancySpecView {
  @ApiProperty({ type: 'integer', example: 5 })
  outageToleranceSeconds!: number;

  @ApiProperty({ type: DrillSchedule, nullable: true })
  drill!: DrillSchedule | null;

  /** Absent while the tie-breaker is off. */
  @ApiPropertyOptional({ type: TieBreakerSpec })
  tieBreaker?: TieBreakerSpec;

  /** Whether the IPv4 addresses of roles move with a MAC address. */
  usesVirtualMac?: boolean;

  /** Whether holders check that their router follows a failover. */
  checksRouter?: boolean;

  /** The addresses that count as movable without a proof by the router check. */
  @ApiPropertyOptional({ type: [String] })
  movableAddresses?: string[];
}

/** Virtual IPs, and the only director that may hold them. */
export class PinnedVirtualIpsView extends RoleNodeView {
  @ApiProperty({ type: [String] })
  addresses!: string[];
}

export class RedundancyDisabledView {
  @ApiProperty({ type: 'string', format: 'date-time' })
  until!: string;

  reason!: string;

  /** The user who disabled failover. */
  by!: string;

  /** The virtual IPs that are pinned to a director. If absent, virtual IPs still fail over. */
  @ApiPropertyOptional({ type: [PinnedVirtualIpsView] })
  virtualIps?: PinnedVirtualIpsView[];
}
