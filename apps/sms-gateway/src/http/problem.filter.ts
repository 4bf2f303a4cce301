import { type ArgumentsHost, Catch, type ExceptionFilter, HttpException, Logger } from '@nestjs/common';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { randomUUID } from 'node:crypto';
import { DomainError, type ErrorCode, messageOf } from '#libs/errors';
import { bodyTooLarge, problemOf } from '#libs/nest-kit';
import { JournalUnavailable } from '../journal/journal-client.js';
import { tryAgain } from '../intake/intake.js';

/** The error codes for requests that the framework refuses before a handler runs, by HTTP status. */
const CODES: Readonly<Record<number, ErrorCode>> = {
  400: 'malformed-json',
  415: 'unsupported-media-type',
};

/** Only problem documents show a request id, so successful requests get none. */
export const newRequestId = (): string => randomUUID().replaceAll('-', '');

/** Returns the path without the query and without a link's key, because both may be secret. */
export const pathOf = ({ url }: FastifyRequest): string =>
  url
    .slice(0, 2000)
    .replace(/[?;&].*/s, '')
    .replace(/^(\/receipts\/[^/]*\/).*/s, '$1KEY');

/** Converts every thrown error to a problem document (RFC 9457). */
@Catch()
export class ProblemFilter implements ExceptionFilter {
  private readonly logger = new Logger('Requests');

  catch(thrown: unknown, host: ArgumentsHost): void {
    const http = host.switchToHttp();
    const [request, reply] = [http.getRequest<FastifyRequest>(), http.getResponse<FastifyReply>()];
    const refusal = refusalOf(thrown, request);
    const problem = problemOf(refusal, pathOf(request), newRequestId());
    if (refusal.code === 'internal') this.logger.error(`${request.method} ${pathOf(request)}: ${messageOf(thrown)}`);
    if (reply.sent) return;
    if (problem.status === 401) void reply.header('www-authenticate', 'Basic realm="directorate-sms", charset="UTF-8"');
    if (refusal.retryAfterSeconds !== undefined) void reply.header('retry-after', refusal.retryAfterSeconds);
    void reply.status(problem.status).header('content-type', 'application/problem+json').send(JSON.stringify(problem));
  }
}

function refusalOf(thrown: unknown, request: FastifyRequest): DomainError {
  if (thrown instanceof DomainError) return thrown;
  if (thrown instanceof JournalUnavailable) return tryAgain('The journal is unavailable.');
  const status =
    thrown instanceof HttpException
      ? thrown.getStatus()
      : thrown instanceof Error && 'statusCode' in thrown
        ? Number(thrown.statusCode)
        : 500;
  if (status === 413) return bodyTooLarge(request.routeOptions.bodyLimit);
  if (status === 404) return new DomainError('not-found', `Cannot ${request.method} ${pathOf(request)}`);
  const code = CODES[status];
  if (code !== undefined) return new DomainError(code, messageOf(thrown).slice(0, 200));
  return new DomainError(
    'internal',
    "The request failed because of an internal error. The details are in the gateway's log.",
    {
      cause: thrown,
    },
  );
}
