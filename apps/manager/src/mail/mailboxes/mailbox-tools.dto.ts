import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsInt, Max, Min } from 'class-validator';
import { loginBlockLifting, mailboxAddress } from '#libs/contracts';
import { MAILBOX_GENERATION_MAX } from '#libs/kinds';
import { Optional } from '../../platform/http/bodies/text.js';
import { IsText } from '../../platform/schemas/is-text.js';
import { inAsciiForm } from '../address-input.js';

export class LoginBlockView {
  /** The IP address of the client. */
  address!: string;

  /** Null if the IP address is blocked for all mailboxes. */
  @ApiProperty({ type: String, nullable: true })
  account!: string | null;

  @ApiProperty({ type: String, format: 'date-time' })
  until!: string;
}

export class LoginBlocksView {
  /** At most 200. */
  @ApiProperty({ type: [LoginBlockView] })
  blocks!: LoginBlockView[];
}

export class LiftLoginBlock {
  @IsText(loginBlockLifting.shape.address, '198.51.100.7')
  address!: string;
}

export class MailboxUsageView {
  address!: string;

  /** Each new mailbox at an address is the next generation. */
  @ApiProperty({ type: 'integer' })
  generation!: number;

  @ApiProperty({ type: 'integer' })
  usedBytes!: number;

  @ApiProperty({ type: 'integer' })
  messageCount!: number;

  /** 0 means no limit. Null if the mailbox was deleted, and only its messages are left. */
  @ApiProperty({ type: 'integer', nullable: true })
  quotaMegabytes!: number | null;
}

export class MailboxUsagesView {
  @ApiProperty({ type: [MailboxUsageView] })
  mailboxes!: MailboxUsageView[];
}

export class EraseMailbox {
  @IsText(inAsciiForm(mailboxAddress), 'former@shop.example')
  address!: string;

  /** Without it, all generations are erased, and the address must have no mailbox. */
  @ApiPropertyOptional({ type: 'integer', minimum: 1, maximum: MAILBOX_GENERATION_MAX })
  @Optional()
  @IsInt()
  @Min(1)
  @Max(MAILBOX_GENERATION_MAX)
  generation?: number;
}
