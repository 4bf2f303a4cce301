import type { FastifyInstance, FastifyRequest } from 'fastify';
import { preparedRows } from '../../platform/database/prepared.js';
import type { Transactor } from '../../platform/database/transactor.js';
import { type ClusterNames, createRewording } from './reword-message.js';

const MESSAGE_FIELDS = /^(?:reason|messages?|detail|hint|warnings?|notes|blockedBy|obstacle)$/;
const NAMES = 'SELECT ARRAY(SELECT name FROM machine) AS nodes, ARRAY(SELECT name FROM store) AS stores';

function rewordFields(value: unknown, field: string, reword: (message: string) => string): unknown {
  if (typeof value === 'string') return MESSAGE_FIELDS.test(field) ? reword(value) : value;
  if (Array.isArray(value)) return value.map((item) => rewordFields(item, field, reword));
  if (typeof value !== 'object' || value === null || field === 'spec') return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, rewordFields(item, key, reword)]));
}

/**
 * Rewords the messages in the answers to a customer who sends `Prefer: owner-wording`. Messages are written for
 * operators, and many come from agents of any release, so this is done in one place. It is not access control.
 */
export function offerOwnerWording(fastify: FastifyInstance, transactor: Transactor): void {
  const namesByRequest = new WeakMap<FastifyRequest, ClusterNames>();
  fastify.addHook('onRequest', async (request) => {
    if (request.actor?.role !== 'customer' || !String(request.headers['prefer']).includes('owner-wording')) return;
    const [names] = await preparedRows<ClusterNames>(transactor.reader, NAMES);
    if (names !== undefined) namesByRequest.set(request, names);
  });
  // This hook must not wait, because Fastify would answer again for a handler that has returned in the meantime.
  fastify.addHook('onSend', (request, reply, payload, done) => {
    const names = namesByRequest.get(request);
    const isJson = typeof payload === 'string' && String(reply.getHeader('content-type')).includes('json');
    if (names === undefined || !isJson || payload === '') done(null, payload);
    else done(null, JSON.stringify(rewordFields(JSON.parse(payload), '', createRewording(names))));
  });
}
