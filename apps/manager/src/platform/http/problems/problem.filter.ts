import { type ArgumentsHost, Catch, type ExceptionFilter, HttpException, Logger } from '@nestjs/common';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { DomainError, messageOf, toOwnerError } from '#libs/errors';
import { refusalOfDatabase } from './database-errors.js';
import { bodyTooLarge, problemOf } from '#libs/nest-kit';
import { methodsOf } from '../route-table.js';
import { wantsOwnerWording } from '../../actor/audience.js';

/** Errors that the framework raises before a handler runs, by HTTP status. */
const FRAMEWORK_REFUSALS: Record<number, (message: string, request: FastifyRequest) => DomainError> = {
  400: (message) =>
    new DomainError('malformed-json', `The body cannot be read: ${message.slice(0, 200)}`, {
      hint: 'Send one JSON object.',
    }),
  413: (_message, request) => bodyTooLarge(request.routeOptions.bodyLimit),
  415: () =>
    new DomainError('unsupported-media-type', 'The request body must be JSON.', {
      hint: 'Send content-type: application/json.',
    }),
};

/** Turns every thrown error into an RFC 9457 response without a stack trace, and logs server errors once. */
@Catch()
export class ProblemFilter implements ExceptionFilter {
  private readonly logger = new Logger(ProblemFilter.name);

  catch(thrown: unknown, host: ArgumentsHost): void {
    const http = host.switchToHttp();
    const request = http.getRequest<FastifyRequest>();
    const reply = http.getResponse<FastifyReply>();
    const traceId = request.traceId ?? '';
    const refusal = this.refusalOf(thrown, request, reply);
    const problem = problemOf(
      wantsOwnerWording(request) ? toOwnerError(refusal) : refusal,
      request.url.slice(0, 2000),
      traceId,
    );
    if (problem.status >= 500) {
      const stack = thrown instanceof Error ? thrown.stack : undefined;
      this.logger.error(`${request.method} ${request.url} [${traceId}]: ${messageOf(thrown)}`, stack);
    }
    if (reply.sent || reply.raw.headersSent) return;
    // A 401 must name an authentication scheme (RFC 9110, 15.5.2). Some clients discard the response otherwise.
    if (problem.status === 401) void reply.header('www-authenticate', 'Bearer realm="directorate"');
    if (refusal.retryAfterSeconds !== undefined) void reply.header('retry-after', refusal.retryAfterSeconds);
    void reply.status(problem.status).header('content-type', 'application/problem+json').send(JSON.stringify(problem));
  }

  private refusalOf(thrown: unknown, request: FastifyRequest, reply: FastifyReply): DomainError {
    if (thrown instanceof DomainError) return thrown;
    if (thrown instanceof HttpException) return this.refusalOfRouter(thrown, request, reply);
    const database = refusalOfDatabase(thrown);
    if (database !== null) return database;
    const status = thrown instanceof Error && 'statusCode' in thrown ? Number(thrown.statusCode) : 500;
    const refusal = FRAMEWORK_REFUSALS[status]?.(messageOf(thrown), request);
    if (refusal !== undefined) return refusal;
    return new DomainError('internal', 'The request failed because of an internal error in the manager.', {
      hint: "Search the manager's log for the trace id.",
      cause: thrown,
    });
  }

  private refusalOfRouter(thrown: HttpException, request: FastifyRequest, reply: FastifyReply): DomainError {
    const status = thrown.getStatus();
    const refusal = FRAMEWORK_REFUSALS[status]?.(thrown.message, request);
    if (refusal !== undefined) return refusal;
    if (status !== 404) return new DomainError('internal', 'The framework refused the request.', { cause: thrown });
    const path = request.url.split('?')[0] ?? '/';
    const allowed = methodsOf(request.server, path);
    if (allowed.length === 0) return new DomainError('not-found', `There is nothing at ${path.slice(0, 200)}.`);
    void reply.header('allow', allowed.join(', '));
    return new DomainError(
      'method-not-allowed',
      `${request.method} is not allowed on this path. Allowed methods: ${allowed.join(', ')}.`,
    );
  }
}
