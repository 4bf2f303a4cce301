import { unwrap, type Schemas } from '#libs/api-client';
import { idOf, type ListQuery } from '../../lookup.js';
import type { StateOption } from '../../options.js';
import type { Session } from '../../session.js';

export const servicePages =
  (session: Session, { state }: StateOption = {}) =>
  (query: ListQuery) =>
    session.api.GET('/api/v1/virtual-services', {
      params: { query: { ...query, ...(state === undefined ? {} : { state }) } },
    });

/** Fetches a virtual service by name or id, with the ETag needed to change it. */
export async function serviceOf(
  session: Session,
  name: string,
): Promise<{ body: Schemas['VirtualServiceView']; etag: string }> {
  const id = await idOf('virtual service', name, servicePages(session));
  return unwrap(await session.api.GET('/api/v1/virtual-services/{id}', { params: { path: { id } } }));
}
