import type { ErrorCode } from './catalogue.js';
import type { Remedy } from './remedy.js';

/** An error in one input field: its location (JSON Pointer, RFC 6901), the problem, and how to fix it. */
export interface FieldFault {
  readonly pointer: string;
  /** Identifies a fault that a client treats specially. */
  readonly code?: 'overlap';
  readonly message: string;
  readonly hint?: string;
  readonly remedy?: Remedy;
}

/** The item of a change set that was refused, and the message without the item's number. */
export interface RefusedItem {
  readonly index: number;
  readonly detail: string;
}

export interface DomainErrorOptions {
  /** How to fix the problem. A hint that names a request or a parameter comes from `advise`, with its remedy. */
  readonly hint?: string;
  readonly remedy?: Remedy;
  readonly faults?: readonly FieldFault[];
  /** Seconds after which the request may be retried. */
  readonly retryAfterSeconds?: number;
  readonly item?: RefusedItem;
  /** A message for site owners. Set it if the message, hint or faults name cluster details, which it then replaces. */
  readonly forOwner?: string | undefined;
  readonly cause?: unknown;
}

/** An expected error with a message for users. Each app maps the code to a status, and never interprets the message. */
export class DomainError extends Error {
  readonly hint: string | undefined;
  readonly remedy: Remedy | undefined;
  readonly faults: readonly FieldFault[];
  readonly retryAfterSeconds: number | undefined;
  readonly item: RefusedItem | undefined;
  readonly forOwner: string | undefined;

  constructor(
    readonly code: ErrorCode,
    message: string,
    options: DomainErrorOptions = {},
  ) {
    super(message, options.cause === undefined ? undefined : { cause: options.cause });
    this.name = 'DomainError';
    this.hint = options.hint;
    this.remedy = options.remedy;
    this.faults = options.faults ?? [];
    this.retryAfterSeconds = options.retryAfterSeconds;
    this.item = options.item;
    this.forOwner = options.forOwner;
  }
}

/** The message of anything that was thrown. */
export function messageOf(thrown: unknown): string {
  return thrown instanceof Error ? thrown.message : String(thrown);
}
