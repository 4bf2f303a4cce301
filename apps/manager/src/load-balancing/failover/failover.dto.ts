import { ApiProperty } from '@nestjs/swagger';
import { ADVERT_TRANSPORTS } from '#libs/contracts';

/** A director that may carry some virtual IPs. */
export class FailoverDirectorView {
  nodeId!: string;

  name!: string;

  /** Whether it has them now. */
  isCarrier!: boolean;

  /** Since when it has them, or has them no more; null: it has not told. */
  @ApiProperty({ type: 'string', format: 'date-time', nullable: true })
  since!: string | null;

  /** Whether it would take them over now. */
  isReady!: boolean;

  /** Whether it knows the connections of the others. False: it was away, and is learning them. Null: not known. */
  @ApiProperty({ type: 'boolean', nullable: true })
  isInSync!: boolean | null;

  /** Why it is not ready; null: it is. */
  @ApiProperty({ type: 'string', nullable: true })
  reason!: string | null;
}

/** Virtual IPs that move together. */
export class SharedVirtualIpsView {
  @ApiProperty({ type: 'integer', minimum: 1, maximum: 255 })
  routerId!: number;

  @ApiProperty({ type: [String] })
  addresses!: string[];

  /** The director that takes them back whenever it can; null: whoever has them keeps them. */
  @ApiProperty({ type: 'string', nullable: true })
  preferredDirectorId!: string | null;

  @ApiProperty({ type: [FailoverDirectorView] })
  directors!: FailoverDirectorView[];

  /** Whether another director would take them over if the present one died now. */
  isProtected!: boolean;

  /** Why nobody would; null: somebody would. */
  @ApiProperty({ type: 'string', nullable: true })
  reason!: string | null;
}

export class FailoverView {
  isEnabled!: boolean;

  /** Time between two signs of life of a director; after three that are missing another one takes over. */
  @ApiProperty({ type: 'integer' })
  advertMilliseconds!: number;

  @ApiProperty({ enum: ADVERT_TRANSPORTS })
  transport!: string;

  @ApiProperty({ type: [SharedVirtualIpsView] })
  groups!: SharedVirtualIpsView[];

  /** Virtual IPs that stay where they are when their director dies. */
  @ApiProperty({ type: [String] })
  unprotected!: string[];
}
