import { DomainError, type FieldFault } from '#libs/errors';
import type { z } from 'zod';

export type Environment = Readonly<Record<string, string | undefined>>;

export class InvalidEnvironment extends DomainError {
  constructor(
    message: string,
    faults: readonly FieldFault[],
    /** The variables that are required but not set. */
    readonly unset: readonly string[],
  ) {
    super('invalid-input', message, { faults });
  }
}

/** Reads typed settings from environment variables. The error names every invalid variable. Empty counts as unset. */
export function readEnvironment<T extends z.ZodType>(schema: T, environment: Environment): z.infer<T> {
  const present = Object.fromEntries(Object.entries(environment).filter(([, value]) => value !== ''));
  const parsed = schema.safeParse(present);
  if (parsed.success) return parsed.data;
  const faults = parsed.error.issues.map((issue) => ({ pointer: `/${issue.path.join('/')}`, message: issue.message }));
  const list = faults.map((fault) => `${fault.pointer.slice(1)}: ${fault.message}`).join('; ');
  const unset = parsed.error.issues.map(({ path }) => String(path[0])).filter((name) => !(name in present));
  throw new InvalidEnvironment(`The environment is not valid: ${list}`, faults, unset);
}

/** Returns this process's environment. No other code reads `process.env`. */
export function processEnvironment(): Environment {
  return process.env;
}
