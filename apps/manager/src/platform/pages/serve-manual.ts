import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { RequestListener } from 'node:http';
import { fastify as createFastify, type FastifyInstance } from 'fastify';
import { secureHeaders } from '../http/headers/security-headers.js';
import { besideProgram } from './beside-program.js';
import { type BuiltFile, listBuiltFiles } from './built-files.js';
import { type CodedFile, compressed, sendCoded } from './coded-file.js';
import { page } from './layout.js';

const PREFIX = '/manual/';
const START = 'index.html';

const NO_SUCH_PAGE = page({
  title: 'No such page',
  main: `<h1>The manual has no such page</h1>
<p>Look it up in the <a href="${PREFIX}">index</a>, or <a href="${PREFIX}search.html">search the manual</a>.</p>`,
});
const NOT_BUILT = page({
  title: 'No manual',
  main: '<h1>The manual is not built</h1><p>Run <code>npm run build</code>, and restart the manager.</p>',
});

interface LoadedFile extends CodedFile {
  readonly etag: string;
}

/** Finds the built manual from the bundle in a package or in dist, or from this module, compiled or not. */
export const findBuiltManual = (): string | null =>
  besideProgram(['manual', '../manual', '../../../../../manual', '../../../../../dist/manual'], START);

function loadFile({ path, type }: BuiltFile): LoadedFile {
  const body = readFileSync(path);
  const file = type.startsWith('text/') ? compressed(type, body) : { type, body, coded: new Map() };
  return { ...file, etag: `W/"${hash('sha256', body, 'base64url')}"` };
}

/**
 * Serves the manual. It needs no login, because an admin who is locked out needs it, and it holds nothing about the
 * cluster. A file is loaded when it is first requested, since most of them never are.
 */
export function serveManual(fastify: FastifyInstance, directory: string | null): void {
  const built = new Map((directory === null ? [] : listBuiltFiles(directory)).map((file) => [file.name, file]));
  const loaded = new Map<BuiltFile, LoadedFile>();
  fastify.get('/manual', (_request, reply) => reply.redirect(PREFIX, 302));
  fastify.get<{ Params: { '*': string } }>(`${PREFIX}*`, (request, reply) => {
    const name = request.params['*'];
    const found = built.get(name) ?? built.get(`${name}${START}`);
    if (found === undefined) {
      const text = directory === null ? NOT_BUILT : NO_SUCH_PAGE;
      return reply.code(404).type('text/html; charset=utf-8').send(text);
    }
    const file = loaded.getOrInsertComputed(found, loadFile);
    void reply.header('etag', file.etag);
    if (request.headers['if-none-match'] === file.etag) return reply.code(304).send();
    return sendCoded(request, reply, file, 'no-cache');
  });
}

/** Serves the manual on a standby manager, and passes all other requests to `otherwise`. */
export function withManual(directory: string | null, otherwise: RequestListener): RequestListener {
  const fastify = createFastify();
  secureHeaders(fastify);
  serveManual(fastify, directory);
  const ready = fastify.ready();
  return (request, response) => {
    if (/^\/manual($|[/?])/.test(request.url ?? '')) void ready.then(() => fastify.routing(request, response));
    else otherwise(request, response);
  };
}
