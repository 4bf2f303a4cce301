import type { FastifyInstance, FastifyRequest } from 'fastify';
import { DomainError } from '#libs/errors';
import { problemOf, type ProblemBody } from '#libs/nest-kit';
import type { Credentials } from '../accounts/credentials.js';
import type { Accepted, Intake } from '../intake/intake.js';
import { accountOf } from './http-account.js';
import { readBody, submissionOf } from './message-bodies.js';
import { newRequestId, pathOf } from './problem.filter.js';

type Answer = Pick<Accepted, 'id' | 'parts'>;

const answerOf = ({ id, parts }: Accepted): Answer => ({ id, parts });

/**
 * Registers `POST /messages`, which accepts one message or `{"messages": […]}`, and responds once the messages are
 * safely stored. It is a plain Fastify route, because Nest's controller layers would slow down every message. Its
 * errors are still handled by the same exception filter as those of the controllers.
 */
export function routeSending(server: FastifyInstance, credentials: Credentials, intake: Intake): void {
  server.post('/messages', async (request, reply) => {
    const account = await accountOf(request, credentials);
    const body = readBody(request.body);
    const header = request.headers['idempotency-key'];
    const key = typeof header === 'string' ? header : null;
    const about = { key, hasCallback: account.callback !== null, nowMs: Date.now() };
    reply.statusCode = 202;
    if (!('messages' in body)) return answerOf(await intake.submit(account, submissionOf(body, about), 'http'));
    const taken = body.messages.map(async (message, place) => {
      const own = key === null ? about : { ...about, key: `${key}#${place}` };
      return answerOf(await intake.submit(account, submissionOf(message, own), 'http'));
    });
    return { messages: answersOf(await Promise.allSettled(taken), request) };
  });
}

/** Returns an id or a problem document for each message of a list, in the order of the request. */
function answersOf(
  settled: readonly PromiseSettledResult<Answer>[],
  request: FastifyRequest,
): (Answer | { problem: ProblemBody })[] {
  const faults = settled.flatMap((one) => (one.status === 'rejected' ? [one.reason as unknown] : []));
  // No message was accepted, so the client can safely retry the whole request.
  if (
    faults.length === settled.length &&
    faults.every((fault) => fault instanceof DomainError && fault.code === 'unavailable')
  ) {
    throw faults[0];
  }
  const requestId = newRequestId();
  return settled.map((one, place) => {
    if (one.status === 'fulfilled') return one.value;
    if (!(one.reason instanceof DomainError)) throw one.reason;
    return { problem: problemOf(one.reason, `${pathOf(request)}#/messages/${place}`, requestId) };
  });
}
