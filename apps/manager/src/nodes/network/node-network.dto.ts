import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsInt, Max, Min } from 'class-validator';
import {
  NETWORK_CONFIRM_SECONDS,
  type NetworkChange,
  networkChange,
  type NetworkSettings,
  networkSettings,
} from '#libs/contracts';
import { NETWORK_KINDS, type NetworkKind } from '../../fleet/machines/network-paths.js';
import { Optional } from '../../platform/http/bodies/text.js';
import { FollowsSchema, ShowsSchema } from '../../platform/schemas/follows-schema.js';
import { named } from '../../platform/schemas/named-schemas.js';

named('input', 'NetworkChange', networkChange);
named('output', 'NetworkSettings', networkSettings);

export class ChangeNodeNetwork {
  /**
   * All parts are applied together. `setBond` creates an active-backup bond or replaces its members. The bond takes over
   * the MAC, addresses and routes of its first member, and `removeBond` returns them.
   */
  @ApiProperty({ required: true })
  @FollowsSchema('NetworkChange', networkChange)
  change!: NetworkChange;

  /** The node rolls the change back unless it is confirmed within this time. */
  @ApiPropertyOptional({
    type: 'integer',
    minimum: NETWORK_CONFIRM_SECONDS.min,
    maximum: NETWORK_CONFIRM_SECONDS.max,
    default: NETWORK_CONFIRM_SECONDS.default,
  })
  @Optional()
  @IsInt()
  @Min(NETWORK_CONFIRM_SECONDS.min)
  @Max(NETWORK_CONFIRM_SECONDS.max)
  confirmWithinSeconds?: number;
}

export class PendingNetworkView {
  @ShowsSchema('NetworkSettings')
  settings!: NetworkSettings;

  @ApiProperty({ type: 'string', format: 'date-time' })
  rollbackAt!: string;
}

class NetworkStateView {
  /** What the agent changes on top of the operating system's configuration, also after a reboot. */
  @ShowsSchema('NetworkSettings')
  confirmed!: NetworkSettings;

  /** The settings that are in effect until they are confirmed or rolled back. */
  @ApiProperty({ type: PendingNetworkView, nullable: true })
  pending!: PendingNetworkView | null;
}

export class InterfaceAddressView {
  device!: string;

  address!: string;

  @ApiProperty({ type: 'integer' })
  prefixLength!: number;
}

/** What test packets have shown about one network between the node and a director. */
export class NetworkPathView {
  address!: string;
  directorAddress!: string;

  @ApiProperty({ enum: NETWORK_KINDS, enumName: 'NetworkKind' })
  kind!: NetworkKind;

  /** The verdict, and the packets that were not delivered. */
  description!: string;
}

export class NodeNetworkView extends NetworkStateView {
  /** The result of the last network test. Empty if the node was never tested. */
  @ApiProperty({ type: [NetworkPathView] })
  paths!: NetworkPathView[];

  /** The node's own addresses in its last report, without those that move between nodes. */
  @ApiProperty({ type: [InterfaceAddressView] })
  addresses!: InterfaceAddressView[];

  /** Why the network cannot be changed now. Null if it can. */
  @ApiProperty({ type: 'string', nullable: true })
  obstacle!: string | null;
}

export class NetworkResultView extends NetworkStateView {
  /** The commands that the node ran, or would run without `dryRun`. */
  @ApiProperty({ type: [String] })
  steps!: string[];
}
