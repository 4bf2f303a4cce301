import { objectClient } from '#libs/api-client';
import { fieldsOf, type ListedKind } from '#libs/kinds';
import { listAll } from '../../lookup.js';
import { type Json, without } from '../kinds.js';
import { namedNode, withNodeFields } from '../node-names.js';
import { type ObjectView, toPresent } from '../present-object.js';
import { type ApplyKind, readable, textOf } from './apply-kind.js';

/** The API shows a secret as null, and also a confidential text that the reader may not see. */
const listHiddenFields = (kind: ListedKind, spec: Json): string[] =>
  fieldsOf(kind).flatMap(([name, field]) =>
    field.type === 'secret' || ('isConfidential' in field && spec[name] === null) ? [name] : [],
  );

/**
 * How `apply` and `export` handle a kind, derived from its descriptor. An object that a site owns is identified as
 * `SITE/NAME`, and its document names the site in `site`.
 */
export function describedKind(kind: ListedKind): ApplyKind {
  const isOwned = kind.owner !== undefined;
  const identityOf = ({ site, name }: { readonly site?: unknown; readonly name?: unknown }): string | null => {
    const words = (isOwned ? [site, name] : [name]).map(textOf);
    return words.includes(null) ? null : words.join('/');
  };
  return {
    isTagged: true,
    naming: (body) =>
      isOwned && textOf(body['site']) === null
        ? { pointer: '/site', example: 'shop' }
        : { pointer: '/name', example: kind.exampleName },
    identityOf,
    changeOf: (body) => (isOwned ? without(body, 'site') : body),
    documentOf: (identity, { name, spec }, present) => {
      const owner = isOwned ? { site: identity.split('/')[0] } : {};
      const body = { name, ...owner, spec: without(spec, ...listHiddenFields(kind, spec)) };
      return withNodeFields(kind, body, (id) => namedNode(id, present));
    },
    read: async (session) => {
      const client = objectClient<ObjectView>(session.api, kind.path);
      const items = await readable(
        session,
        kind.type,
        async () => (await listAll((query) => client.list(query), {})).items,
      );
      return new Map(items.map((view) => [identityOf(view) ?? '', toPresent(view)]));
    },
  };
}
