import { readDomain } from '#libs/sites';
import { APPLY_KINDS } from './kinds/index.js';
import type { PresentState } from './present-state.js';
import type { SourceDocument } from './source-document.js';

/** The API also accepts a site's domain or id in `site`. Existing objects are known by the site's name, so use that. */
export function resolveSiteNames(documents: readonly SourceDocument[], present: PresentState): SourceDocument[] {
  const names = new Map<unknown, string>();
  for (const [name, { id, spec }] of present.all('site')) {
    for (const alias of [id, ...(spec['domains'] as string[])]) names.set(alias, name);
  }
  return documents.map((document) => {
    const { site } = document.body;
    if (typeof site !== 'string' || present.find('site', site) !== null) return document;
    const read = readDomain(site);
    const name = names.get(site) ?? names.get('domain' in read ? read.domain : null);
    if (name === undefined) return document;
    const body = { ...document.body, site: name };
    return { ...document, body, identity: APPLY_KINDS[document.kind].identityOf(body) ?? document.identity };
  });
}
