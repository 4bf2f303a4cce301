import { applyDecorators, type Type } from '@nestjs/common';
import { ApiHeader, ApiResponse, getSchemaPath, ApiExtraModels } from '@nestjs/swagger';
import { ERROR_CATALOGUE, type ErrorCode } from '#libs/errors';
import { PageLinks } from './lists/list.dto.js';
import { Problem } from './problems/problem.js';

/** The errors that every authenticated route can return. */
const ALWAYS: readonly ErrorCode[] = [
  'unauthenticated',
  'forbidden',
  'password-change-required',
  'not-acceptable',
  'too-many-requests',
  'internal',
  'unavailable',
];

/** Carries the codes of an error response to `withSharedResponses`, which names the response after them. */
export const ERROR_CODES_KEY = 'x-error-codes';

/** Documents the errors of a route: one response per status, listing its error codes. */
export function Refuses(...codes: readonly ErrorCode[]): MethodDecorator {
  const byStatus = new Map<number, ErrorCode[]>();
  for (const code of new Set([...ALWAYS, ...codes])) {
    const { status } = ERROR_CATALOGUE[code];
    byStatus.set(status, [...(byStatus.get(status) ?? []), code]);
  }
  return applyDecorators(
    ApiExtraModels(Problem),
    ...[...byStatus].map(([status, known]) => {
      const response = {
        status,
        [ERROR_CODES_KEY]: known,
        description: known.map((code) => `\`${code}\`: ${ERROR_CATALOGUE[code].title}.`).join(' '),
        content: { 'application/problem+json': { schema: { $ref: getSchemaPath(Problem) } } },
      };
      return ApiResponse(response);
    }),
  );
}

const changeRefusals: readonly ErrorCode[] = [
  'invalid-input',
  'malformed-json',
  'payload-too-large',
  'unsupported-media-type',
  'conflict',
];

/** Documents a POST, which accepts an Idempotency-Key. */
export function Creates(...codes: readonly ErrorCode[]): MethodDecorator {
  return applyDecorators(
    ApiHeader({
      name: 'Idempotency-Key',
      required: false,
      description:
        'Any text of up to 255 characters, such as a UUID. For 24 hours, repeating the request with the same key returns the same response.',
    }),
    Refuses(...changeRefusals, 'idempotency-in-progress', 'idempotency-mismatch', ...codes),
  );
}

/** Documents a PUT, PATCH or DELETE, which requires If-Match. */
export function Changes(...codes: readonly ErrorCode[]): MethodDecorator {
  return applyDecorators(
    ApiHeader({
      name: 'If-Match',
      required: true,
      description: 'The ETag that you last read, or `*` for any revision.',
      schema: { type: 'string', example: '"3"' },
    }),
    Refuses(...changeRefusals, 'not-found', 'precondition-failed', 'precondition-required', ...codes),
  );
}

const ETAG_HEADER = {
  ETag: { description: 'The revision of the object.', schema: { type: 'string' as const, example: '"3"' } },
};

/** Documents a response with one object and its ETag. */
export function Shows(type: Type, status = 200, description = 'The object.'): MethodDecorator {
  return applyDecorators(
    ApiExtraModels(type),
    ApiResponse({
      status,
      description,
      headers: ETAG_HEADER,
      content: { 'application/json': { schema: { $ref: getSchemaPath(type) } } },
    }),
  );
}

/** Documents a response with a page of objects. */
export function Lists(type: Type): MethodDecorator {
  return applyDecorators(
    ApiExtraModels(type, PageLinks),
    ApiResponse({
      status: 200,
      description: 'A page of objects. The Link header points to the next and previous pages.',
      headers: { Link: { description: 'rel="next" and rel="prev" (RFC 8288).', schema: { type: 'string' as const } } },
      content: {
        'application/json': {
          schema: {
            type: 'object',
            required: ['items', 'page'],
            properties: {
              items: { type: 'array', items: { $ref: getSchemaPath(type) } },
              page: { $ref: getSchemaPath(PageLinks) },
            },
          },
        },
      },
    }),
  );
}
