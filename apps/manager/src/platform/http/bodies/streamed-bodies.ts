import type { IncomingMessage, Server } from 'node:http';
import { errorCodes, type FastifyInstance, type FastifyRequest } from 'fastify';
import { invalidInput } from '../problems/validation.pipe.js';

export const BYTES = 'application/octet-stream';
const STREAMED_ROUTES = [
  '/api/v1/sites/:id/files/content',
  '/api/v1/nodes/:id/import-files/content',
  '/api/v1/upgrade-packages',
];

const deadlines = new WeakMap<IncomingMessage, NodeJS.Timeout>();

/** Leaves the body of an upload unread, so that its route can pass it on. */
export function acceptStreamedBodies(fastify: FastifyInstance): void {
  fastify.addContentTypeParser(BYTES, ({ routeOptions }, _body, done) =>
    done(STREAMED_ROUTES.includes(routeOptions.url ?? '') ? null : new errorCodes.FST_ERR_CTP_INVALID_MEDIA_TYPE()),
  );
  // curl and browsers guess a type from the file, and a JSON file must not be parsed.
  fastify.addHook('onRoute', (route) => {
    if ((route.method !== 'PUT' && route.method !== 'POST') || !STREAMED_ROUTES.includes(route.url)) return;
    route.onRequest = (request, _reply, done) => {
      request.raw.headers['content-type'] = BYTES;
      done();
    };
  });
}

/** An upload must state its length, so that it can be refused before it is sent. */
export function readUploadLength({ headers }: FastifyRequest): number {
  if (headers['transfer-encoding'] !== undefined)
    throw invalidInput([{ pointer: '/header/content-length', message: 'is required for an upload' }]);
  return Number(headers['content-length'] ?? 0);
}

/** Replaces the server's time limit for receiving a request with one that an accepted upload can lift. */
export function limitBodyTime(server: Server): void {
  const limitMs = server.requestTimeout;
  server.requestTimeout = 0;
  server.prependListener('request', (request: IncomingMessage) => {
    const { headers, socket } = request;
    if (headers['content-length'] === undefined && headers['transfer-encoding'] === undefined) return;
    const deadline = setTimeout(() => request.complete || socket.destroy(), limitMs).unref();
    deadlines.set(request, deadline);
    request.once('close', () => clearTimeout(deadline));
  });
}

/** The caller must end the request itself if it stalls. */
export function liftBodyTimeLimit(request: IncomingMessage): void {
  clearTimeout(deadlines.get(request));
}
