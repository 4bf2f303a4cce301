import { isDeepStrictEqual } from 'node:util';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { actions, adviceOf, advise, DomainError, ERROR_CATALOGUE, type ErrorCode, readRemedy } from '#libs/errors';
import { isApiCall } from '../api-call.js';
import { isJson, type Json } from '../../common/is-json.js';
import { remoteAddressOf } from '../remote-address.js';
import { invalidInput } from '../problems/validation.pipe.js';

/** Read-only fields. A body that contains one of them is a whole object that the client read earlier. */
const OWN = ['id', 'revision', 'createdAt', 'updatedAt', 'status'];

/**
 * Lets a client read an object, edit it, and send the whole object back. A PATCH is reduced to the fields that differ
 * from the current object, and a PUT to the writable fields.
 */
export function acceptWholeObjects(fastify: FastifyInstance): void {
  fastify.addHook('preHandler', async (request) => {
    const { method, body } = request;
    if (method !== 'PATCH' && method !== 'PUT') return;
    if (!isApiCall(request) || !isJson(body) || !OWN.some((name) => Object.hasOwn(body, name))) return;
    const present = await presentObject(request);
    if (present !== null) request.body = method === 'PATCH' ? differing(body, present) : writable(body, present);
  });
}

/** GETs the object with the caller's credentials. Returns null if the caller cannot read it. */
async function presentObject(request: FastifyRequest): Promise<Json | null> {
  const { authorization, cookie } = request.headers;
  const answer = await request.server.inject({
    method: 'GET',
    url: request.url.split('?')[0] ?? '/',
    headers: {
      accept: 'application/json',
      ...(authorization === undefined ? {} : { authorization }),
      ...(cookie === undefined ? {} : { cookie }),
    },
    remoteAddress: remoteAddressOf(request),
  });
  const body: unknown = isProblem(answer.statusCode) || answer.statusCode === 200 ? answer.json() : null;
  if (!isJson(body)) return null;
  if (isProblem(answer.statusCode)) throw refusalIn(body, Number(answer.headers['retry-after'] ?? 1));
  return body;
}

/**
 * Whether reading the current object failed with a 429 or a server error. The change then fails with the same error,
 * instead of with a misleading error about its fields.
 */
const isProblem = (status: number): boolean => status === 429 || status >= 500;

function refusalIn({ code, detail, hint, remedy }: Json, retryAfterSeconds: number): DomainError {
  const known = Object.keys(ERROR_CATALOGUE).find((one): one is ErrorCode => one === code) ?? 'internal';
  return new DomainError(known, String(detail), {
    ...(typeof hint === 'string' && adviceOf({ hint, remedy: readRemedy(remedy) })),
    ...(known === 'internal' ? {} : { retryAfterSeconds }),
  });
}

/** Returns the fields of the body that differ from the current object. The spec is compared field by field. */
export function differing(body: Json, present: Json): Json {
  const left = Object.entries(writable(body, present)).filter(
    ([name, value]) => name === 'spec' || !isDeepStrictEqual(settled(value), settled(present[name])),
  );
  const { spec, ...others } = Object.fromEntries(left);
  if (!isJson(spec) || !isJson(present['spec'])) return Object.fromEntries(left);
  const now = present['spec'];
  return {
    ...others,
    spec: Object.fromEntries(Object.entries(spec).filter(([name, value]) => !isDeepStrictEqual(value, now[name]))),
  };
}

/** Removes the read-only fields. Throws if they belong to another object or an earlier revision. */
export function writable(body: Json, present: Json): Json {
  const { revision } = body;
  if (revision !== undefined && revision !== present['revision']) {
    const message = `The object is at revision ${JSON.stringify(present['revision'])}; you sent revision ${JSON.stringify(revision)}.`;
    throw new DomainError('precondition-failed', message, advise`${actions.reload()}, then repeat your change.`);
  }
  const changed = ['id', 'createdAt', 'updatedAt'].filter(
    (name) => Object.hasOwn(body, name) && !isDeepStrictEqual(body[name], present[name]),
  );
  if (changed.length > 0) {
    throw invalidInput(changed.map((name) => ({ pointer: `/${name}`, message: 'cannot be changed' })));
  }
  return Object.fromEntries(Object.entries(body).filter(([name]) => !OWN.includes(name)));
}

/** Strips `status` at every level, because nodes may update it between the client's read and write. */
function settled(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(settled);
  if (!isJson(value)) return value;
  return Object.fromEntries(
    Object.entries(value)
      .filter(([name]) => name !== 'status')
      .map(([name, inner]) => [name, settled(inner)]),
  );
}
