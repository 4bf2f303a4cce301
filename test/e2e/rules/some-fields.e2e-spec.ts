import { describe, expect, it } from 'vitest';
import { KINDS } from '../../../apps/cli/src/apply/kinds.js';
import { ACTIONS, UNTRIED_ACTIONS } from './support/actions.js';
import {
  listChangeRoutes,
  listFields,
  listRequestDefaults,
  listVariantFields,
  PATCH_BODIES,
} from './support/api-fields.js';
import { readSampleDocuments } from './support/sample-cluster.js';
import { SPECIAL_FIELDS } from './support/special-fields.js';
import { ROUTES_WITHOUT_SUBJECT, SUBJECTS } from './support/subjects.js';
import { walkFields } from './support/walk-fields.js';

describe('the rules', () => {
  it('cover every PATCH route', () => {
    const covered = [...SUBJECTS.map(({ route }) => route), ...Object.keys(ROUTES_WITHOUT_SUBJECT)];
    expect(covered.toSorted()).toEqual([...PATCH_BODIES.keys()].toSorted());
  });

  it('cover every other route that changes something', () => {
    const ofKinds = SUBJECTS.filter(({ hasHistory }) => hasHistory).flatMap(({ route }) => [
      `POST ${route.replace(/\/\{\w+\}$/, '')}`,
      `DELETE ${route}`,
    ]);
    const tried = ACTIONS.flatMap(({ request, opposite }) => [request[0], opposite?.[0]]);
    const routes = new Set(listChangeRoutes());
    const untried = routes.difference(new Set([...ofKinds, ...tried]));
    expect([...untried].toSorted()).toEqual([...UNTRIED_ACTIONS.keys()].toSorted());
  });

  it('have a sample of every kind of document', async () => {
    const kinds = (await readSampleDocuments()).flat().map(({ kind }) => kind);
    expect(new Set(kinds)).toEqual(new Set(KINDS));
  });

  it.each(SUBJECTS)('make exceptions only for fields that $name has', ({ name, route }) => {
    const fields = listFields(PATCH_BODIES.get(route)!);
    const names = new Set([...fields, ...fields.flatMap(listVariantFields)].map((field) => field.name));
    expect(Object.keys(SPECIAL_FIELDS[name] ?? {}).filter((field) => !names.has(field))).toEqual([]);
  });
});

it('no request has a default, which a generated client would send', () => {
  expect(listRequestDefaults()).toEqual([]);
});

await walkFields(1);
