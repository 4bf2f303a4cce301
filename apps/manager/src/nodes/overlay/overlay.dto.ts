import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsString, MaxLength } from 'class-validator';
import { Optional } from '../../platform/http/bodies/text.js';

const NODE_STATES = ['up', 'connecting', 'down', 'unknown'] as const;
const OVERLAY_STATES = ['off', 'up', 'connecting', 'degraded'] as const;

export class EnableOverlay {
  /** A private IPv4 network with the prefix length 24. By default, the manager chooses one that no node uses. */
  @ApiPropertyOptional({ example: '10.20.30.0/24' })
  @Optional()
  @IsString()
  @MaxLength(50)
  network?: string;
}

export class OverlayNodeView {
  nodeId!: string;

  name!: string;

  /** The node's IPv4 address in the overlay. Null if the overlay is full. */
  @ApiProperty({ type: 'string', nullable: true })
  address!: string | null;

  /** `up` means that the node reaches every other running node with packets of full size. */
  @ApiProperty({ enum: NODE_STATES })
  state!: (typeof NODE_STATES)[number];

  reason!: string;
}

export class OverlayView {
  @ApiProperty({ enum: OVERLAY_STATES })
  state!: (typeof OVERLAY_STATES)[number];

  reason!: string;

  /** The IPv4 network. Its hosts 200 to 254 are free for addresses that move. Null while the overlay is off. */
  @ApiProperty({ type: 'string', nullable: true })
  network!: string | null;

  @ApiProperty({ type: 'string', nullable: true })
  ipv6Network!: string | null;

  @ApiProperty({ type: [OverlayNodeView] })
  nodes!: OverlayNodeView[];
}
