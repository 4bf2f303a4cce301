import { applyDecorators } from '@nestjs/common';
import { ApiProperty } from '@nestjs/swagger';
import { Matches } from 'class-validator';

const DIRECTORY_NAME = /^[a-z]([a-z0-9-]{0,30}[a-z0-9])?$/;

/** Validates a name that is also used as a directory name on the nodes. */
export const IsDirectoryName = (): PropertyDecorator =>
  Matches(DIRECTORY_NAME, {
    message: 'must be 1 to 32 lower-case letters, digits or hyphens, begin with a letter and not end with a hyphen',
  });

export const DirectoryName = (example: string, required = true): PropertyDecorator =>
  applyDecorators(IsDirectoryName(), ApiProperty({ example, pattern: DIRECTORY_NAME.source, maxLength: 32, required }));
