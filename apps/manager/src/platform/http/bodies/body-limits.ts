import type { FastifyInstance } from 'fastify';
import { MEBIBYTE } from '#libs/nest-kit';

export const BODY_LIMIT_BYTES = MEBIBYTE;
export const LARGE_BODY_LIMIT_BYTES = 16 * MEBIBYTE;

/** The routes that can carry a whole list of phones. All need credentials, which are checked before the body is read. */
export const LARGE_BODY_ROUTES: readonly string[] = [
  'POST /api/v1/sms/block-lists',
  'PATCH /api/v1/sms/block-lists/:id',
  'POST /api/v1/sms/campaigns',
  'POST /api/v1/sms/campaign-previews',
  'POST /api/v1/change-sets/:id/items',
  'POST /api/v1/change-sets/apply',
];

/**
 * Raises the body size limit of the routes in `LARGE_BODY_ROUTES`. Call this function before the routes are registered.
 */
export function allowLargeBodies(fastify: FastifyInstance): void {
  fastify.addHook('onRoute', (route) => {
    if (LARGE_BODY_ROUTES.includes(`${String(route.method)} ${route.url}`)) route.bodyLimit = LARGE_BODY_LIMIT_BYTES;
  });
}
