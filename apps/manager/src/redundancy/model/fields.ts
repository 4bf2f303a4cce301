import { applyDecorators } from '@nestjs/common';
import { ApiProperty } from '@nestjs/swagger';
import { IsInt, Matches, Max, Min } from 'class-validator';
import { ULID } from '#libs/domain';
import { IsLine } from '../../platform/http/bodies/text.js';

export const IsId = (): PropertyDecorator => Matches(ULID, { message: 'must be an id' });

/** Validates an integer range, and adds the limits to the OpenAPI document. */
export function Between(minimum: number, maximum: number, { required = true, unit = '' } = {}): PropertyDecorator {
  const limits = { message: `must be ${minimum} to ${maximum} ${unit}`.trim() };
  const documented = ApiProperty({ type: 'integer', minimum, maximum, required });
  return applyDecorators(documented, IsInt(), Min(minimum, limits), Max(maximum, limits));
}

/** Validates the reason that an admin gives for locking a role or disabling failover. Other admins see this text. */
export const IsReason = (): PropertyDecorator =>
  applyDecorators(
    ApiProperty({ type: 'string', maxLength: 200, example: 'the switch gets new firmware' }),
    IsLine(200),
    Matches(/\S/, { message: 'must say why' }),
  );
