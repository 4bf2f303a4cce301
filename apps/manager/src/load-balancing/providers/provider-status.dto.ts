import { ApiProperty } from '@nestjs/swagger';
import { ROUTING_FAULTS } from '#libs/contracts';

/** From worst to best. */
export const ROUTING_STATES = [...ROUTING_FAULTS, 'unknown', 'moving', 'corrected', 'routed', 'ready'] as const;

export class RoutingCondition {
  @ApiProperty({
    enum: ROUTING_STATES,
    description:
      '`routed`: the provider agrees with the holder. `ready`: the provider was checked, and no node is the holder.',
  })
  state!: (typeof ROUTING_STATES)[number];

  @ApiProperty({ type: String })
  reason!: string;
}

export class RoutedAddressView extends RoutingCondition {
  @ApiProperty({ type: String, example: '198.51.100.7' })
  address!: string;

  @ApiProperty({ type: String, nullable: true, description: 'The name of the node that holds the address.' })
  holder!: string | null;

  @ApiProperty({ type: String, nullable: true, description: 'The node or other server that the provider named last.' })
  routedTo!: string | null;

  @ApiProperty({ type: String, format: 'date-time', nullable: true })
  checkedAt!: string | null;
}

/** The state and the reason are those of the address in the worst state. */
export class AddressProviderStatus extends RoutingCondition {
  @ApiProperty({ type: [RoutedAddressView] })
  addresses!: RoutedAddressView[];
}
