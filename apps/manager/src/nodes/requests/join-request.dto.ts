import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsIn, IsInt, IsString, Matches, Max, MaxLength, Min } from 'class-validator';
import { PageQuery } from '../../platform/http/lists/list.dto.js';
import { ObjectView } from '../../platform/http/bodies/object.dto.js';
import { Optional } from '../../platform/http/bodies/text.js';
import { ActorView } from '../../records/operations/operation.dto.js';
import { JOIN_REQUEST_STATES, JOIN_TOKEN, type JoinRequestState } from './join-request.js';

export class NewJoinToken {
  /** How long the token is valid, at most one day. */
  @ApiPropertyOptional({ type: 'integer', minimum: 1, maximum: 1440, default: 30 })
  @Optional()
  @IsInt()
  @Min(1)
  @Max(1440)
  minutes = 30;
}

/** A one-time token that lets one host request to join. It grants no other permission. */
export class JoinTokenView {
  id!: string;
  expiresAt!: Date;

  /** The token, which is shown only once. Null if a repeated request gets the stored response again. */
  @ApiProperty({ type: 'string', nullable: true, example: 'dj_…' })
  token!: string | null;

  /** The addresses at which the host can reach this manager, best first. */
  @ApiProperty({ type: [String], example: ['10.77.0.1:7443'] })
  managers!: string[];

  /** SHA-256 of this manager's certificate. The host sends the token only to a server with this certificate. */
  fingerprint!: string;

  /** The command to run as root on the host. Null if a repeated request gets the stored response again. */
  @ApiProperty({ type: 'string', nullable: true, example: 'directorate-agent ask 10.77.0.1:7443 …' })
  command!: string | null;

  /**
   * The command for a host that has no agent yet. Null if this manager has no node packages, or if a repeated request
   * gets the stored response again.
   */
  @ApiProperty({
    type: 'string',
    nullable: true,
    example: "curl … 'https://10.77.0.1:7443/api/v1/node-installer' | sh",
  })
  installCommand!: string | null;
}

/** The body that a host sends when it asks to join the cluster. */
export class AskToJoin {
  @ApiProperty({ example: 'dj_…' })
  @Matches(JOIN_TOKEN, { message: 'must be the token of a join command' })
  token!: string;

  /** The host's join key, in the same form as when it is pasted. */
  @IsString()
  @MaxLength(20_000)
  joinKey!: string;
}

/** A host's request to join. It waits until an admin compares the fingerprints and approves it. */
export class JoinRequestView extends ObjectView {
  @ApiProperty({ enum: JOIN_REQUEST_STATES, enumName: 'JoinRequestState' })
  state!: JoinRequestState;

  nodeId!: string;

  @ApiProperty({ example: 'node-3' })
  hostname!: string;

  @ApiProperty({ type: [String], example: ['10.77.0.23'] })
  addresses!: string[];

  /** The port on which the host's agent listens for the manager. */
  @ApiProperty({ type: 'integer', example: 7480 })
  port!: number;

  /** SHA-256 of the host's certificate. "directorate-agent ask" printed the same value. */
  fingerprint!: string;

  expiresAt!: Date;

  /** Where the request came from. */
  @ApiProperty({ example: '10.77.0.23' })
  remoteAddress!: string;

  /** Who created the token. */
  invitedBy!: ActorView;

  /** The operation that adds the node. Null until the request is approved. */
  operationId!: string | null;
}

export class JoinRequestsQuery extends PageQuery {
  @ApiPropertyOptional({ enum: JOIN_REQUEST_STATES, enumName: 'JoinRequestState' })
  @Optional()
  @IsIn(JOIN_REQUEST_STATES)
  state?: JoinRequestState;
}
