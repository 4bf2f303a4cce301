import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { ADVERT_TRANSPORTS } from '#libs/contracts';

/** A director that can hold a group of virtual IPs. */
export class FailoverDirectorView {
  nodeId!: string;

  name!: string;

  /** Whether the director holds the virtual IPs now. */
  isCarrier!: boolean;

  /** When the director last gained or lost the virtual IPs; null if it has not reported that. */
  @ApiProperty({ type: 'string', format: 'date-time', nullable: true })
  since!: string | null;

  /** Whether the director could take over the virtual IPs now. */
  isReady!: boolean;

  /**
   * Whether the director knows the other directors' connections. False while it catches up after an outage; null if
   * unknown.
   */
  @ApiProperty({ type: 'boolean', nullable: true })
  isInSync!: boolean | null;

  /** Why the director is not ready; null if it is. */
  @ApiProperty({ type: 'string', nullable: true })
  reason!: string | null;
}

/** Virtual IPs that move together. */
export class SharedVirtualIpsView {
  @ApiProperty({ type: 'integer', minimum: 1, maximum: 255 })
  routerId!: number;

  @ApiProperty({ type: [String] })
  addresses!: string[];

  /**
   * The director that takes the virtual IPs back whenever it can (failback). If null, the current holder keeps them.
   */
  @ApiProperty({ type: 'string', nullable: true })
  preferredDirectorId!: string | null;

  @ApiProperty({ type: [FailoverDirectorView] })
  directors!: FailoverDirectorView[];

  /** Whether another director would take over if the current one died now, and the clients would follow. */
  isProtected!: boolean;

  /** Why clients may not follow the addresses to another node, and what to do. It does not prevent a handover or a drill. */
  @ApiPropertyOptional({ type: 'string' })
  addressFault?: string;

  /** Why the virtual IPs are not protected; null if they are. */
  @ApiProperty({ type: 'string', nullable: true })
  reason!: string | null;
}

export class FailoverView {
  isEnabled!: boolean;

  /** The interval between a director's VRRP adverts. After three missed adverts, another director takes over. */
  @ApiProperty({ type: 'integer' })
  advertMilliseconds!: number;

  @ApiProperty({ enum: ADVERT_TRANSPORTS })
  transport!: string;

  @ApiProperty({ type: [SharedVirtualIpsView] })
  groups!: SharedVirtualIpsView[];

  /** Virtual IPs that do not fail over when their director dies. */
  @ApiProperty({ type: [String] })
  unprotected!: string[];
}
