import { unwrap, type Schemas } from '#libs/api-client';
import { ULID } from '#libs/domain';
import { DomainError } from '#libs/errors';
import { listAll, type ListQuery } from '../../../lookup.js';
import type { Session } from '../../../session.js';

type Site = Schemas['SiteView'];
export type SiteState = Schemas['SiteState'];

export const sitesPage = (session: Session, state?: SiteState) => (query: ListQuery) =>
  session.api.GET('/api/v1/sites', { params: { query: { ...query, ...(state === undefined ? {} : { state }) } } });

/** Fetches a site by its id, its name, or any of its domains. */
export async function siteOf(session: Session, text: string, state?: SiteState): Promise<{ body: Site; etag: string }> {
  return unwrap(
    await session.api.GET('/api/v1/sites/{id}', { params: { path: { id: await idOf(session, text, state) } } }),
  );
}

async function idOf(session: Session, text: string, state?: SiteState): Promise<string> {
  if (ULID.test(text)) return text;
  const { items } = await listAll(sitesPage(session, state), { search: text });
  const found = items.find(({ name }) => name === text) ?? (await siteWithDomain(session, text, state));
  if (found !== undefined) return found.id;
  throw new DomainError('not-found', `There is no ${state === 'archived' ? 'deleted ' : ''}site ${text}.`);
}

/** The API does the matching, because it normalises the different spellings of a domain. */
async function siteWithDomain(session: Session, domain: string, state?: SiteState): Promise<Site | undefined> {
  const query = { domain, ...(state === undefined ? {} : { state }) };
  return unwrap(await session.api.GET('/api/v1/sites', { params: { query } })).body.items[0];
}
