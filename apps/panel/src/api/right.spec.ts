import { describe, expect, it } from 'vitest';
import { rightOf } from './right.js';

const shop = { resource: 'virtual-service', id: 'S1' } as const;
const grant = { ...shop, scopes: ['services:drain'] } as const;

describe('rightOf', () => {
  it('allows what the scopes of a role permit, and says who may do the rest', () => {
    expect(rightOf(['services:read'], [], 'services:read')).toEqual({ may: true, needs: null });
    expect(rightOf(['services:read'], [], 'services:write')).toEqual({
      may: false,
      needs: 'This is for operators and admins.',
    });
  });

  it('applies a grant only to its own object', () => {
    const grants = [{ ...grant, scopes: [...grant.scopes] }];
    expect(rightOf([], grants, ['services:write', 'services:drain'], shop).may).toBe(true);
    expect(rightOf([], grants, 'services:drain', { ...shop, id: 'S2' }).may).toBe(false);
    expect(rightOf([], grants, 'services:drain', { resource: 'node', id: 'S1' }).may).toBe(false);
    expect(rightOf([], grants, 'services:drain').may).toBe(false);
  });

  it('follows the state of an object that is closed to grants, or to everyone', () => {
    const locked = { ...shop, closedTo: 'grants' } as const;
    expect(rightOf([], [{ ...grant, scopes: [...grant.scopes] }], 'services:drain', locked).may).toBe(false);
    expect(rightOf(['services:drain'], [], 'services:drain', locked).may).toBe(true);
    expect(rightOf(['services:drain'], [], 'services:drain', { ...shop, closedTo: 'everyone' }).may).toBe(false);
  });
});
