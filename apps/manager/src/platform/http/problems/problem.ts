import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { ERROR_CATALOGUE, type ErrorCode, type Remedy } from '#libs/errors';
import type { ProblemBody } from '#libs/nest-kit';
import { RemedyProperty } from './remedy.dto.js';

/**
 * An error in one field: its location (a JSON Pointer into the body, or `/query/<name>`), what is wrong, and how to fix
 * it.
 */
export class ProblemFault {
  @ApiProperty({ example: '/port', description: 'JSON Pointer into the body, or `/query/<name>`.' })
  pointer!: string;

  @ApiPropertyOptional({ enum: ['overlap'], description: '`overlap`: other customers have names in this domain.' })
  code?: 'overlap';

  @ApiProperty({ example: 'must not be greater than 65535' })
  message!: string;

  @ApiPropertyOptional({ example: 'Choose a port from 1 to 65535.' })
  hint?: string;

  @RemedyProperty()
  remedy?: Remedy;
}

export class ProblemItem {
  @ApiProperty({ type: 'integer', description: 'The position in `items`, counted from 0.' })
  index!: number;

  @ApiProperty({ description: 'Why the item was refused.' })
  detail!: string;
}

/** RFC 9457 problem details. */
export class Problem implements ProblemBody {
  @ApiProperty({ example: '/problems/invalid-input', description: 'A page that explains the code.' })
  type!: string;

  @ApiProperty({ example: 'The request is not valid' })
  title!: string;

  @ApiProperty({ example: 400 })
  status!: number;

  @ApiProperty({ enum: Object.keys(ERROR_CATALOGUE), enumName: 'ErrorCode', example: 'invalid-input' })
  code!: ErrorCode;

  @ApiProperty({ example: '1 field is not valid.' })
  detail!: string;

  @ApiProperty({ example: '/api/v1/virtual-services' })
  instance!: string;

  @ApiPropertyOptional({ example: 'Send the field in the format that the message describes.' })
  hint?: string;

  @RemedyProperty()
  remedy?: Remedy;

  @ApiPropertyOptional({ type: [ProblemFault] })
  errors?: ProblemFault[];

  @ApiPropertyOptional({
    example: 'insistOnAddresses',
    description: 'With `address-in-use`: the query parameter that overrides this refusal, if there is one.',
  })
  overrideParameter?: string;

  @ApiPropertyOptional({ type: ProblemItem, description: 'The item of a change set that was refused.' })
  item?: ProblemItem;

  @ApiProperty({ example: '4bf92f3577b34da6a3ce929d0e0e4736' })
  traceId!: string;
}
