import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import { IsInt, Matches, Max, Min } from 'class-validator';
import { ULID } from '#libs/domain';
import { IsAddress } from '../../../platform/http/bodies/is-address.js';
import { IsName, Optional } from '../../../platform/http/bodies/text.js';

export class RunProbe {
  /** The name of the check to run. Defaults to all checks. */
  @ApiPropertyOptional({ example: 'check' })
  @Optional()
  @IsName()
  check?: string;
}

export class ConnectionsQuery {
  /** Lists only the connections of this virtual service. Defaults to all services. */
  @Optional()
  @Matches(ULID, { message: 'must be the id of a virtual service' })
  serviceId?: string;

  /** The director to query. Defaults to the active director of the service, or else the first director. */
  @Optional()
  @Matches(ULID, { message: 'must be the id of a director' })
  directorId?: string;

  /** The client's address. */
  @Optional()
  @IsAddress()
  client?: string;

  /** The real server's address. */
  @Optional()
  @IsAddress()
  server?: string;

  @ApiPropertyOptional({ type: 'integer', default: 100, minimum: 1, maximum: 1000 })
  @Optional()
  @Type(() => Number)
  @IsInt()
  @Min(1)
  @Max(1000)
  limit = 100;
}

export class ConnectionView {
  /** `tcp`, `udp`, `sctp`, or `ip` for a persistence template. */
  @ApiProperty({ example: 'tcp' })
  protocol!: string;

  clientAddress!: string;

  @ApiProperty({ type: 'integer' })
  clientPort!: number;

  virtualAddress!: string;

  @ApiProperty({ type: 'integer' })
  virtualPort!: number;

  realServerAddress!: string;

  @ApiProperty({ type: 'integer' })
  realServerPort!: number;

  @ApiProperty({ example: 'ESTABLISHED' })
  state!: string;

  @ApiProperty({ type: 'integer' })
  expiresSeconds!: number;
}

export class ConnectionsView {
  directorId!: string;

  @ApiProperty({ example: 'director-1' })
  directorName!: string;

  @ApiProperty({ type: [ConnectionView] })
  items!: ConnectionView[];

  /** True if there are more connections than the limit. */
  isTruncated!: boolean;
}
