import type { FastifyInstance, FastifyRequest } from 'fastify';
import { DomainError } from '#libs/errors';
import type { Answer, CompatibleApi, GatewayParts } from './compatible-api.js';
import { kannel } from './kannel.js';
import { ozeki } from './ozeki.js';
import { Parameters } from './parameters.js';
import { sendQuick } from './sendquick.js';

const BODY_LIMIT_BYTES = 1024 * 1024;

/** Registers the APIs of Kannel, Ozeki NG and sendQuick. */
export function routeCompatibleApis(server: FastifyInstance, parts: GatewayParts): void {
  void server.register((scope, _options, done) => {
    scope.removeAllContentTypeParsers();
    scope.addContentTypeParser('*', { parseAs: 'buffer' }, (_request, body, parsed) => parsed(null, body));
    for (const api of [kannel, ozeki, sendQuick]) {
      scope.route({
        method: ['GET', 'POST'],
        url: api.path,
        bodyLimit: BODY_LIMIT_BYTES,
        // A HEAD request, as from a link checker, must not send a message.
        exposeHeadRoute: false,
        handler: async (request, reply) => {
          const { status, body, type = 'text/plain' } = await answer(api, request, parts);
          return reply.status(status).header('cache-control', 'no-store').type(`${type}; charset=utf-8`).send(body);
        },
      });
    }
    done();
  });
}

async function answer(api: CompatibleApi, request: FastifyRequest, parts: GatewayParts): Promise<Answer> {
  const { url, body, headers } = request;
  const parameters = new Parameters();
  try {
    parameters.addForm(url.slice(url.indexOf('?') + 1));
    if (Buffer.isBuffer(body) && /urlencoded/i.test(headers['content-type'] ?? ''))
      parameters.addForm(body.toString('latin1'));
    return await api.send({ ...parts, request, parameters });
  } catch (error) {
    if (error instanceof DomainError) return api.refuse(error, parameters);
    throw error;
  }
}
