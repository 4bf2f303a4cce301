import { describe, expect, it } from 'vitest';
import type { ObjectPair } from '../model/revision.js';
import { disturbs, onlyTakesOut, type Touched } from './unconfirmed-lock.js';

const pair = (type: ObjectPair['type'], id: string, before: object | null, after: object | null): ObjectPair => ({
  type,
  id,
  name: id,
  before: before as ObjectPair['before'],
  after: after as ObjectPair['after'],
});
const touching = (...objects: ObjectPair[]): Touched => ({ objects, serviceIds: [] });
const server = (change: object, service = 'shop', id = 's1'): ObjectPair => {
  const before = { virtual_service_id: service, admin_state: 'enabled', drain_mode: 'graceful', weight: 1 };
  return pair('real-server', id, before, { ...before, ...change });
};

describe(onlyTakesOut.name, () => {
  it.each([
    ['a drain', touching(server({ admin_state: 'drain', drain_mode: 'firm' })), true],
    ['disabling a server', touching(server({ admin_state: 'disabled' })), true],
    [
      'disabling a service',
      touching(pair('virtual-service', 'shop', { is_enabled: true }, { is_enabled: false })),
      true,
    ],
    ['a weight', touching(server({ weight: 0 })), false],
    ['a drain with more', touching(server({ admin_state: 'drain', weight: 5 })), false],
    ['bringing it back', touching(server({ admin_state: 'enabled', drain_mode: 'firm' })), false],
    ['a deletion', touching(pair('real-server', 's1', {}, null)), false],
    ['nothing', touching(), false],
  ])('%s: %s', (_what, change, isRelief) => {
    expect(onlyTakesOut(change)).toBe(isRelief);
  });
});

describe(disturbs.name, () => {
  const service = (id: string, after: object): ObjectPair => pair('virtual-service', id, {}, after);
  const waiting: Touched = {
    objects: [
      service('shop', { scheduler: 'rr' }),
      pair('address', '192.0.2.9', null, {}),
      pair('policy', 'P1', null, {}),
    ],
    serviceIds: ['follower'],
  };

  it.each([
    ['the same service', touching(service('shop', {})), true],
    ['a server of it', touching(server({ weight: 2 })), true],
    ['a service that it changed by its policy', { objects: [], serviceIds: ['follower'] }, true],
    ['a service on its new address', touching(service('new', { address: '192.0.2.9' })), true],
    ['a service that follows its new policy', touching(service('new', { policy_id: 'P1' })), true],
    ['another service', touching(service('mail', { address: '192.0.2.8' })), false],
    ['a server of another one', touching(server({ weight: 2 }, 'mail')), false],
    ['nothing', touching(), false],
  ])('%s: %s', (_what, change, isDisturbed) => {
    expect(disturbs(change, waiting)).toBe(isDisturbed);
  });
});
