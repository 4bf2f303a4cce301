import type { EntityManager } from 'typeorm';
import {
  REDIRECTS_PER_SITE,
  type ServedProtectedDirectory,
  type ServedRedirect,
  type ServedSite,
} from '#libs/contracts';
import type { KindOf, SpecOf } from '#libs/kinds';
import { readRedirectTarget, readRulePath, type RuleInput } from '#libs/sites';
import { readEntities } from '../../platform/database/prepared.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { SiteObjectEntity } from '../model/site-object.entity.js';
import type { SiteEntity } from '../model/site.entity.js';

/** Paths and targets are stored as they were written, so that repeating `apply` changes nothing. */
export interface Redirect extends SiteObjectEntity {
  spec: SpecOf<KindOf<'redirect'>>;
}

export interface ProtectedDirectory extends SiteObjectEntity {
  spec: SpecOf<KindOf<'protected-directory'>>;
}

function requireValue(field: string, input: RuleInput): string {
  if ('value' in input) return input.value;
  throw invalidInput([{ pointer: `/spec/${field}`, message: input.refusal }]);
}

/** Throws if the path or the target is invalid. */
export const toServedRedirect = (spec: Redirect['spec']): ServedRedirect => ({
  ...spec,
  path: requireValue('path', readRulePath(spec.path, spec.isPrefix)),
  target: requireValue('target', readRedirectTarget(spec.target)),
  status: spec.status as ServedRedirect['status'],
});

/** Throws if the path is invalid. */
export const toServedDirectory = ({ path, user, password }: ProtectedDirectory['spec']): ServedProtectedDirectory => ({
  path: requireValue('path', readRulePath(path, true)),
  user,
  passwordHash: password,
});

const readOwned = (tx: EntityManager, kind: string, siteIds: readonly string[]): Promise<SiteObjectEntity[]> =>
  readEntities(tx, SiteObjectEntity, 'WHERE kind = $1 AND site_id = ANY ($2) ORDER BY id', [kind, siteIds]);

export const readRedirects = (tx: EntityManager, siteIds: readonly string[]): Promise<Redirect[]> =>
  readOwned(tx, 'redirect', siteIds) as Promise<Redirect[]>;

export const readProtectedDirectories = (
  tx: EntityManager,
  siteIds: readonly string[],
): Promise<ProtectedDirectory[]> => readOwned(tx, 'protected-directory', siteIds) as Promise<ProtectedDirectory[]>;

/** Reads the redirects and protected directories for the entries of these sites in the nodes' documents. */
export async function readServedRequestRules(
  tx: EntityManager,
  sites: readonly SiteEntity[],
): Promise<Map<string, Pick<ServedSite, 'redirects' | 'protectedDirectories'>>> {
  const siteIds = sites.map(({ id }) => id);
  const fields = new Map<string, Pick<ServedSite, 'redirects' | 'protectedDirectories'>>();
  // Undoing deletions can take a site over the limit, and nodes would refuse a document with more redirects.
  for (const [siteId, own] of Map.groupBy(await readRedirects(tx, siteIds), (one) => one.siteId))
    fields.set(siteId, { redirects: own.slice(0, REDIRECTS_PER_SITE).map(({ spec }) => toServedRedirect(spec)) });
  for (const [siteId, own] of Map.groupBy(await readProtectedDirectories(tx, siteIds), (one) => one.siteId)) {
    const protectedDirectories = own.map(({ spec }) => toServedDirectory(spec));
    fields.set(siteId, { ...fields.get(siteId), protectedDirectories });
  }
  return fields;
}
