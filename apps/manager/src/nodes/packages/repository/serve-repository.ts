import type { RequestListener } from 'node:http';
import type { FastifyInstance } from 'fastify';
import pg from 'pg';
import type { ManagerConfig } from '#libs/config';
import { REPOSITORY_PATH } from '#libs/contracts';
import { databaseClient } from '../../../platform/database/database-client.js';
import { SecretCipher } from '../../../platform/secrets/secret-cipher.js';
import type { Query } from '../stored-package.js';
import { RepositoryAnswers } from './repository-answers.js';

/** Adds the apt repository to the routes of the active manager. */
export function serveRepository(fastify: FastifyInstance, query: Query, config: ManagerConfig): void {
  const answers = new RepositoryAnswers(query, new SecretCipher(config));
  fastify.get(`${REPOSITORY_PATH}/*`, (request, reply) => answers.answer(request.raw, reply.hijack().raw));
}

/** Serves the apt repository on a standby manager, and passes all other requests to `otherwise`. */
export function withRepository(config: ManagerConfig, otherwise: RequestListener): RequestListener {
  const pool = new pg.Pool({ Client: databaseClient(config.database), max: 2, allowExitOnIdle: true });
  // The pool replaces an idle connection that has failed.
  pool.on('error', () => undefined);
  const query: Query = async <Row extends object>(statement: string, parameters: readonly unknown[]) =>
    (await pool.query(statement, [...parameters])).rows as Row[];
  return (request, response) => {
    if (request.url?.startsWith(`${REPOSITORY_PATH}/`) !== true) {
      otherwise(request, response);
      return;
    }
    request.resume();
    // The secret key is read for each request, because the agent replaces it when this host joins a pair.
    void new RepositoryAnswers(query, new SecretCipher(config)).answer(request, response);
  };
}
