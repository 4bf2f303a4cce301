import { expect, it } from 'vitest';
import { bodyOf, NEW_GROUP, NEW_IDENTITY } from './group-draft.js';

it.each([
  ['', undefined],
  ['1.5', 1500],
])('sends the warm-up "%s" instead of the saved one', (warmUpSeconds, warmUpMs) => {
  const health = { checks: [{ kind: 'tcp' as const, port: 80 }], warmUpMs: 120_000 };
  const { spec } = bodyOf({ ...NEW_GROUP, identities: [{ ...NEW_IDENTITY, health, warmUpSeconds }] });
  expect(spec.identities?.[0]?.health).toEqual({ ...health, warmUpMs });
});
