import type { ErrorCode } from './catalogue.js';

/** An error in one input field: its location (JSON Pointer, RFC 6901), the problem, and how to fix it. */
export interface FieldFault {
  readonly pointer: string;
  readonly message: string;
  readonly hint?: string;
}

/** The item of a change set that was refused, and the message without the item's number. */
export interface RefusedItem {
  readonly index: number;
  readonly detail: string;
}

export interface DomainErrorOptions {
  /** How to fix the problem, in one sentence. */
  readonly hint?: string;
  readonly faults?: readonly FieldFault[];
  /** Seconds after which the request may be retried. */
  readonly retryAfterSeconds?: number;
  /** A query parameter with which the request would be accepted anyway. */
  readonly overrideParameter?: string | undefined;
  readonly item?: RefusedItem;
  readonly cause?: unknown;
}

/** An expected error with a message for users. Each app maps the code to a status, and never interprets the message. */
export class DomainError extends Error {
  readonly hint: string | undefined;
  readonly faults: readonly FieldFault[];
  readonly retryAfterSeconds: number | undefined;
  readonly overrideParameter: string | undefined;
  readonly item: RefusedItem | undefined;

  constructor(
    readonly code: ErrorCode,
    message: string,
    options: DomainErrorOptions = {},
  ) {
    super(message, options.cause === undefined ? undefined : { cause: options.cause });
    this.name = 'DomainError';
    this.hint = options.hint;
    this.faults = options.faults ?? [];
    this.retryAfterSeconds = options.retryAfterSeconds;
    this.overrideParameter = options.overrideParameter;
    this.item = options.item;
  }
}

/** The message of anything that was thrown. */
export function messageOf(thrown: unknown): string {
  return thrown instanceof Error ? thrown.message : String(thrown);
}
