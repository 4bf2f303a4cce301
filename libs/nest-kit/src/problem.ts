import {
  adviceOf,
  type DomainError,
  ERROR_CATALOGUE,
  type ErrorCode,
  type FieldFault,
  type RefusedItem,
  type Remedy,
} from '#libs/errors';

/** The body of every API error response (RFC 9457). */
export interface ProblemBody {
  readonly type: string;
  readonly title: string;
  readonly status: number;
  readonly code: ErrorCode;
  readonly detail: string;
  readonly instance: string;
  readonly hint?: string;
  readonly remedy?: Remedy;
  readonly errors?: FieldFault[];
  readonly overrideParameter?: string;
  readonly item?: RefusedItem;
  readonly traceId: string;
}

/** An answer lists no more errors than this, however many the input has. */
export const ERRORS_MAX = 100;

/** Shortens a pointer or message, because either can quote the input, which may be huge. */
const shorten = (text: string): string => (text.length > 2000 ? `${text.slice(0, 1000)}…${text.slice(-500)}` : text);

/** Converts an error into the problem document for the response. */
export function problemOf(error: DomainError, instance: string, traceId: string): ProblemBody {
  const { status, title } = ERROR_CATALOGUE[error.code];
  const errors = error.faults
    .slice(0, ERRORS_MAX)
    .map((fault) => ({ ...fault, pointer: shorten(fault.pointer), message: shorten(fault.message) }));
  const omission = error.faults.length > ERRORS_MAX ? ` Only the first ${ERRORS_MAX} errors are listed.` : '';
  const override =
    error.code === 'address-in-use' ? error.remedy?.find((part) => part.kind === 'repeat-with') : undefined;
  return {
    type: `/problems/${error.code}`,
    title,
    status,
    code: error.code,
    detail: `${shorten(error.message)}${omission}`,
    instance,
    ...adviceOf(error),
    ...(errors.length === 0 ? {} : { errors }),
    ...(override !== undefined && { overrideParameter: override.parameter }),
    ...(error.item === undefined ? {} : { item: { ...error.item, detail: shorten(error.item.detail) } }),
    traceId,
  };
}
