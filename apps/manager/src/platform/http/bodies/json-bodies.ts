import type { FastifyInstance } from 'fastify';
import { findEncodingFault, findJsonExcess } from '#libs/nest-kit';

/** Parses JSON bodies. Many clients send this content type without a body, so an empty body counts as no body. */
export function readJsonBodies(fastify: FastifyInstance): void {
  const parse = fastify.getDefaultJsonParser('error', 'error');
  fastify.removeContentTypeParser('application/json');
  fastify.addContentTypeParser<Buffer>('application/json', { parseAs: 'buffer' }, (request, body, done) => {
    const text = body.toString();
    const fault = findEncodingFault(body) ?? findJsonExcess(text);
    if (fault !== null || text === '') done(fault, undefined);
    else void parse(request, text, done);
  });
}
