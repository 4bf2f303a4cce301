import { ApiPropertyOptional } from '@nestjs/swagger';
import { Transform, Type } from 'class-transformer';
import { IsBoolean, IsInt, Max, Min } from 'class-validator';
import { ChangeQuery } from '../../platform/http/bodies/change.dto.js';
import { IsName, Optional } from '../../platform/http/bodies/text.js';

const flag = ({ value }: { value: unknown }): unknown =>
  value === 'true' || value === '1' ? true : value === 'false' || value === '0' ? false : value;

export class ConfirmQuery extends ChangeQuery {
  /**
   * The node's name, as a confirmation. It is required if the removal takes away the last real server of a service, the
   * last director of the cluster, a candidate or voter of a writer role, or an app server on which outgoing mail waits.
   * It is also required to start a maintenance while the cluster cannot spare the node.
   */
  @Optional()
  @IsName()
  confirm?: string;
}

export class RemoveQuery extends ConfirmQuery {
  /** Set to true if the node is gone for good. The removal then waits neither for the node nor for its connections. */
  @ApiPropertyOptional({ default: false, type: 'boolean' })
  @Optional()
  @Transform(flag)
  @IsBoolean()
  force = false;

  /** How long to wait for connections to end before the node is removed anyway. */
  @ApiPropertyOptional({ default: 60, minimum: 0, maximum: 86_400, type: 'integer' })
  @Optional()
  @Type(() => Number)
  @IsInt()
  @Min(0)
  @Max(86_400)
  drainSeconds = 60;
}
