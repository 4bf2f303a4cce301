import { type ArgumentMetadata, Injectable, ValidationPipe } from '@nestjs/common';
import { DomainError, type FieldFault } from '#libs/errors';
import type { ValidationError } from 'class-validator';
import { SCHEMA_CONSTRAINT, schemaOf } from '../../schemas/follows-schema.js';
import { ERRORS_MAX, schemaFaults, wrongType } from '#libs/nest-kit';
import { findBrokenText } from './broken-text.js';
import { escapePointer, findSizeFaults, unknownField } from './size-check.js';

/** Converts class-validator errors to faults with JSON Pointers (RFC 6901) below `base`. */
export function faultsOf(errors: readonly ValidationError[], base = ''): FieldFault[] {
  return errors.flatMap((error) => {
    const pointer = `${base}/${escapePointer(error.property)}`;
    const constraints = error.constraints ?? {};
    if (SCHEMA_CONSTRAINT in constraints) return faultsInside(error, pointer);
    if ('whitelistValidation' in constraints) return [unknownField(pointer)];
    const message = firstMessage(constraints, error);
    return message === null ? faultsOf(error.children ?? [], pointer) : [{ pointer, message }];
  });
}

/** Lists the faults inside a value that is validated by a zod schema. */
function faultsInside({ target, property, value }: ValidationError, pointer: string): FieldFault[] {
  const result = target === undefined ? undefined : schemaOf(target, property)?.safeParse(value);
  return result?.success === false
    ? schemaFaults(result.error.issues, pointer, value)
    : [{ pointer, message: 'is not valid' }];
}

/**
 * The type rules and their descriptions. A type error is reported first, because the other rules assume the right type.
 */
const TYPES: Readonly<Record<string, string>> = {
  isArray: 'a list',
  isObject: 'an object',
  isString: 'text',
  isBoolean: 'true or false',
  isInt: 'a whole number',
};

/** Picks one message per field: that of the failed rule which best explains the cause. */
function firstMessage(
  constraints: Readonly<Record<string, string>>,
  { property, value }: ValidationError,
): string | null {
  const failed = Object.keys(constraints);
  if (failed.length === 0) return null;
  if (value === undefined) return 'is missing';
  const type = Object.keys(TYPES).find((rule) => failed.includes(rule));
  const message = constraints[type ?? failed.at(-1) ?? ''] ?? 'is not valid';
  // YAML reads 2027 and 8.2 as numbers. The pattern's own message would ask for what the user has written.
  const number = failed.includes('matches') ? [value].flat().find((one) => typeof one === 'number') : undefined;
  if (type === undefined && number !== undefined) return wrongType('text', number);
  if (message.startsWith(EACH)) return message.replace(`${EACH}${property}`, 'each entry');
  if (type !== undefined) return wrongType(TYPES[type] ?? '', value);
  return message.startsWith(`${property} `) ? message.slice(property.length + 1) : message;
}

/** The prefix of class-validator's messages about the entries of a list. */
const EACH = 'each value in ';

/** Combines all faults of an input into one error. */
export function invalidInput(faults: readonly FieldFault[]): DomainError {
  const first = faults[0];
  const where = first === undefined || first.pointer === '' ? '' : `${first.pointer} `;
  // Checks stop early once they have found more faults than an answer lists.
  const count = faults.length > ERRORS_MAX ? `More than ${ERRORS_MAX}` : faults.length;
  const detail =
    faults.length === 1 && first !== undefined
      ? `${where}${first.message.replace(/\.$/, '')}.`
      : `${count} fields are not valid.`;
  return new DomainError('invalid-input', detail, { faults });
}

/** Validates bodies and queries against their DTO, and refuses unknown fields. */
@Injectable()
export class StrictValidationPipe extends ValidationPipe {
  constructor() {
    super({
      whitelist: true,
      forbidNonWhitelisted: true,
      forbidUnknownValues: true,
      transform: true,
      // Evaluate all rules instead of stopping at the first error. The order of the rules depends on how the decorators
      // are combined, so the first error may not be the most helpful.
      stopAtFirstError: false,
      // `faultsInside` needs the target and value to validate zod fields again and locate their faults.
      validationError: { target: true, value: true },
      exceptionFactory: (errors) => invalidInput(faultsOf(errors)),
    });
  }

  override async transform(value: unknown, metadata: ArgumentMetadata): Promise<unknown> {
    if (metadata.type === 'body' && metadata.metatype !== undefined) {
      if (!isPlainObject(value)) {
        const what = value === undefined ? 'The body is missing: it must be' : 'The body must be';
        throw invalidInput([{ pointer: '', message: `${what} a JSON object` }]);
      }
      const sizeFaults = this.toValidate(metadata) ? findSizeFaults(value, metadata.metatype) : [];
      if (sizeFaults.length > 0) throw invalidInput(sizeFaults);
      // This comes before the rules of the fields, because the rule for mail addresses throws on such a text.
      const broken = findBrokenText(value);
      if (broken !== null) throw invalidInput([broken]);
    }
    try {
      return (await super.transform(value, metadata)) as unknown;
    } catch (error) {
      if (!(error instanceof DomainError) || metadata.type !== 'query') throw error;
      throw invalidInput(error.faults.map((fault) => ({ ...fault, pointer: `/query${fault.pointer}` })));
    }
  }
}

const isPlainObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
