import { ApiProperty } from '@nestjs/swagger';
import { IsLine } from '../platform/http/bodies/text.js';

export class WebToolView {
  /** Null if the tool has no service domain. */
  @ApiProperty({ type: String, nullable: true, example: 'https://webmail.hosting.example/' })
  url!: string | null;

  /** Why the tool cannot be used. Null if it runs on all app servers that are up. */
  @ApiProperty({ type: String, nullable: true })
  obstacle!: string | null;
}

export class WebToolsView {
  adminer!: WebToolView;

  webmail!: WebToolView;
}

export class DatabaseLinkView {
  /** Whoever opens it can read and change all databases of the site. */
  url!: string;

  expiresAt!: Date;
}

export class RedeemDatabaseLink {
  /** The fragment of the link. */
  @IsLine(200)
  @ApiProperty({ writeOnly: true, example: 'the-fragment-of-the-link' })
  token!: string;
}

export class CheckDatabaseSession {
  /** The part of Adminer's cookie that says who has opened the database. */
  @IsLine(200)
  @ApiProperty({ writeOnly: true, example: 'the-holder-of-the-session' })
  holder!: string;
}

export class DatabaseSessionView {
  /** The value of Adminer's cookie. Only the app servers can decrypt it. */
  session!: string;
}
