import { expect, it } from 'vitest';
import type { ObjectPair } from '../revision.js';
import { objectChanges } from './object-changes.js';

const pair = (type: ObjectPair['type'], id: string, before: object | null, after: object | null): ObjectPair => ({
  type,
  id,
  name: `${id}'s name`,
  before: before as ObjectPair['before'],
  after: after as ObjectPair['after'],
});
const of = (virtual_service_id: string): object => ({ virtual_service_id });

it('lists each object once, and lists servers as part of their service', () => {
  const changes = objectChanges([
    pair('address', 'A', null, {}),
    pair('virtual-service', 'new', null, {}),
    pair('real-server', 's1', null, of('new')),
    pair('policy', 'P', {}, {}),
    pair('virtual-service', 'old', {}, null),
    pair('real-server', 's2', of('old'), null),
    pair('real-server', 's3', of('shop'), of('shop')),
    pair('real-server', 's4', of('shop'), null),
  ]);
  expect(changes.map(({ change, type, id, name }) => `${type} ${id} ${change} ${name ?? '?'}`)).toEqual([
    "address A created A's name",
    "virtual-service new created new's name",
    "policy P changed P's name",
    "virtual-service old deleted old's name",
    'virtual-service shop changed ?',
  ]);
});
