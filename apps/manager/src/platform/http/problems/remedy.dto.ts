import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { REMEDY_HEADERS, REMEDY_OPERATIONS, REMEDY_PARAMETERS } from '#libs/errors';

/** A piece of text, or an action that a client can perform or put into its own words. */
export class RemedyPartView {
  @ApiProperty({
    enum: ['text', 'call', 'repeat', 'repeat-with', 'reload', 'send-header'],
    description:
      '`call`: call another operation. `repeat`: send the same request again. `repeat-with`: send it again with a parameter. `reload`: read the object again. `send-header`: send a missing header. A client that meets an unknown kind or name should show `hint`.',
  })
  kind!: string;

  /** With `text`: the words between the actions. */
  text?: string;

  @ApiPropertyOptional({ enum: Object.keys(REMEDY_OPERATIONS), description: 'With `call`: the `operationId`.' })
  operation?: string;

  /** With `call`: the value of the parameter in the path. */
  id?: string;

  @ApiPropertyOptional({
    type: 'object',
    additionalProperties: true,
    description: 'With `call`: suggested fields of the body, or of the query of a GET.',
  })
  fields?: object;

  @ApiPropertyOptional({
    enum: Object.keys(REMEDY_PARAMETERS),
    description: 'With `repeat-with`: a query parameter, or a field of the body.',
  })
  parameter?: string;

  @ApiPropertyOptional({ oneOf: [{ type: 'string' }, { type: 'boolean' }], description: 'With `repeat-with`.' })
  value?: string | boolean;

  @ApiPropertyOptional({ enum: REMEDY_HEADERS, description: 'With `send-header`.' })
  header?: string;
}

export const REMEDY_DESCRIPTION = 'The hint in parts, if it names a request or a parameter.';

/** Documents the `remedy` that accompanies a `hint`. */
export const RemedyProperty = (): PropertyDecorator =>
  ApiPropertyOptional({ type: [RemedyPartView], description: REMEDY_DESCRIPTION });
