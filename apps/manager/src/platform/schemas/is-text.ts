import { applyDecorators } from '@nestjs/common';
import { ApiProperty } from '@nestjs/swagger';
import { ValidateBy } from 'class-validator';
import type { z } from 'zod';

/** Validates a text with the schema by which the nodes check it. */
export const IsText = (schema: z.ZodType, example: string): PropertyDecorator =>
  applyDecorators(
    ValidateBy({
      name: 'isText',
      validator: {
        validate: (value: unknown) => schema.safeParse(value).success,
        defaultMessage: (args) => schema.safeParse(args?.value).error?.issues[0]?.message ?? 'is not valid',
      },
    }),
    ApiProperty({ type: String, example }),
  );
