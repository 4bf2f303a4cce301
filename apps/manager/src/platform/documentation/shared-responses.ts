import { isDeepStrictEqual } from 'node:util';
import type { OpenAPIObject } from '@nestjs/swagger';
import { ERROR_CODES_KEY } from '../http/openapi.js';

type Responses = NonNullable<NonNullable<OpenAPIObject['components']>['responses']>;
type Refusal = { readonly description: string; readonly [ERROR_CODES_KEY]: readonly string[] };

/** The few responses with more codes stay in their operations, because their names would be unreadable. */
const MAX_CODES = 4;

const isRefusal = (value: unknown): value is Refusal =>
  typeof value === 'object' && value !== null && ERROR_CODES_KEY in value;

/** `conflict` and `name-taken` → `ConflictOrNameTaken`. */
const nameResponse = (codes: readonly string[]): string =>
  codes.join('-or-').replaceAll(/(?:^|-)(\w)/g, (_all, letter: string) => letter.toUpperCase());

/** Moves the error responses of all operations to `components.responses`, and refers to them there. */
export function withSharedResponses(document: OpenAPIObject): OpenAPIObject {
  const shared: Responses = {};
  const share = ({ [ERROR_CODES_KEY]: codes, ...response }: Refusal): object => {
    if (codes.length > MAX_CODES) return response;
    const name = nameResponse(codes);
    shared[name] ??= response;
    return isDeepStrictEqual(shared[name], response) ? { $ref: `#/components/responses/${name}` } : response;
  };
  const text = JSON.stringify(document.paths, (_key, value: unknown) => (isRefusal(value) ? share(value) : value));
  const paths = JSON.parse(text) as OpenAPIObject['paths'];
  const responses = Object.fromEntries(Object.entries(shared).sort(([one], [other]) => (one < other ? -1 : 1)));
  return { ...document, paths, components: { ...document.components, responses } };
}
