import { ApiProperty } from '@nestjs/swagger';

const HTTPS_STATES = ['off', 'waiting', 'partial', 'secured', 'failing'] as const;

export class HttpsNameView {
  /** In ASCII (Punycode) form. */
  @ApiProperty({ example: 'www.shop.example' })
  name!: string;

  /** Whether a valid certificate covers the name. */
  isSecured!: boolean;

  /** Why the name cannot be ordered or renewed. Null if nothing is known against it. */
  reason!: string | null;
}

export class HttpsStatusView {
  /**
   * `off`: the manager orders no certificate. `waiting`: no name has a certificate yet. `partial`: some names have.
   * `failing`: no CA accepts the order, or the renewal is overdue.
   */
  @ApiProperty({ enum: HTTPS_STATES, enumName: 'HttpsState' })
  state!: (typeof HTTPS_STATES)[number];

  /** Explains the state. Empty if it is `secured`. */
  reason!: string;

  @ApiProperty({ type: [HttpsNameView] })
  names!: HttpsNameView[];

  /** The name of the CA that issued the certificate. */
  @ApiProperty({ type: 'string', nullable: true, example: 'letsencrypt' })
  authority!: string | null;

  renewsAt!: Date | null;

  /** When the manager next checks the names or tries an order. Null if nothing is waiting. */
  nextCheckAt!: Date | null;
}
