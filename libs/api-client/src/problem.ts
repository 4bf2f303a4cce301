import { readRemedy, type Remedy } from '#libs/errors';

/** One validation error of a request, from the RFC 9457 extension `errors`. */
export interface ProblemFault {
  readonly pointer: string;
  readonly code?: string | undefined;
  readonly message: string;
  readonly hint: string | undefined;
  readonly remedy?: Remedy | undefined;
}

/** An error response of the API: a problem document (RFC 9457), or any other unsuccessful response. */
export class ApiProblem extends Error {
  constructor(
    readonly status: number,
    readonly code: string,
    message: string,
    readonly hint: string | undefined,
    readonly faults: readonly ProblemFault[],
    readonly traceId: string | undefined,
    readonly remedy?: Remedy,
    readonly item?: { readonly index: number; readonly detail: string },
  ) {
    super(message);
    this.name = 'ApiProblem';
  }
}

/** Parses an error response. It never throws, because a proxy in between may return anything. */
export function problemFrom(status: number, body: unknown): ApiProblem {
  const text = (value: unknown): string | undefined => (typeof value === 'string' && value !== '' ? value : undefined);
  const record = isRecord(body) ? body : {};
  const faults = (Array.isArray(record['errors']) ? record['errors'] : []).filter(isRecord).map((fault) => ({
    pointer: text(fault['pointer']) ?? '',
    code: text(fault['code']),
    message: text(fault['message']) ?? text(fault['detail']) ?? '',
    hint: text(fault['hint']),
    remedy: readRemedy(fault['remedy']),
  }));
  const { index, detail } = isRecord(record['item']) ? record['item'] : {};
  return new ApiProblem(
    status,
    text(record['code']) ?? 'unknown',
    text(record['detail']) ?? text(record['title']) ?? `The server answered with status ${status}.`,
    text(record['hint']),
    faults,
    text(record['traceId']),
    readRemedy(record['remedy']),
    typeof index === 'number' && typeof detail === 'string' ? { index, detail } : undefined,
  );
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
