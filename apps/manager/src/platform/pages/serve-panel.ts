import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { FastifyInstance } from 'fastify';
import { DomainError } from '#libs/errors';
import { besideProgram } from './beside-program.js';
import { listBuiltFiles } from './built-files.js';
import { CODINGS, type CodedFile, sendCoded } from './coded-file.js';

const PREFIX = '/panel/';
const START = 'index.html';
/** Built assets can be cached forever, because their names change with their content. */
const FOR_EVER = 'public, max-age=31536000, immutable';

/**
 * Finds the built panel: next to the bundle, in a package or in the build output, or relative to this unbundled module.
 */
export const builtPanel = (): string | null => besideProgram(['panel', '../panel', '../../../../../panel'], START);

/** Loads all built files into memory, keyed by URL path, so that requests never read from disk. */
function readPanel(directory: string | null): ReadonlyMap<string, CodedFile> {
  if (directory === null || !existsSync(join(directory, START))) return new Map();
  return new Map(
    listBuiltFiles(directory)
      .filter(({ path }) => !CODINGS.some(({ suffix }) => path.endsWith(suffix)))
      .map(({ name, path, type }) => {
        const coded = CODINGS.filter(({ suffix }) => existsSync(`${path}${suffix}`)).map(
          (coding) => [coding.name, readFileSync(`${path}${coding.suffix}`)] as const,
        );
        return [name, { type, body: readFileSync(path), coded: new Map(coded) }];
      }),
  );
}

/** Serves the panel's files, and index.html for every client-side route. */
export function servePanel(fastify: FastifyInstance, directory: string | null): void {
  const files = readPanel(directory);
  fastify.get('/', (_request, reply) => reply.redirect(PREFIX, 302));
  fastify.get('/panel', (_request, reply) => reply.redirect(PREFIX, 302));
  fastify.get<{ Params: { '*': string } }>(`${PREFIX}*`, (request, reply) => {
    const name = request.params['*'];
    const isAsset = name.startsWith('assets/');
    const file = files.get(isAsset || files.has(name) ? name : START);
    if (file === undefined) {
      throw new DomainError('not-found', isAsset ? 'The panel has no such file.' : 'The panel is not built.', {
        hint: isAsset
          ? 'Reload the page: the panel has been updated.'
          : 'Run `npm run build`; the API works without it.',
      });
    }
    return sendCoded(request, reply, file, isAsset ? FOR_EVER : 'no-cache');
  });
}
