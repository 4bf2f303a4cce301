import { describe, expect, it } from 'vitest';
import { findShownSettings, toInheritableDraft } from './service-changes.js';

type Spec = Parameters<typeof toInheritableDraft>[0];
type Policy = Parameters<typeof findShownSettings>[2];

const health = { checks: [{ kind: 'http', target: '/up' }] };
const pool = { sorryServers: [{ address: '10.0.0.9', port: 80 }] };
const service = (more: object) =>
  ({
    kind: 'address',
    protocol: 'tcp',
    port: 80,
    policy: null,
    overrides: [],
    health,
    pool,
    ...more,
  }) as unknown as Spec;
const policy = (spec: object) => ({ spec: { health: null, pool: null, ...spec } }) as Policy;
const INHERITED = { health: null, pool: null };

describe(findShownSettings.name, () => {
  it('shows what an untouched service has', () => {
    expect(findShownSettings(toInheritableDraft(service({})), service({}), policy({}))).toEqual({ health, pool });
  });

  it.each([
    [{}, [{ kind: 'tcp' }]],
    [{ protocol: 'udp' }, []],
    [{ kind: 'ports', protocol: null, port: null, ports: ['udp/53', 'tcp/53'] }, [{ kind: 'tcp' }]],
  ])('shows the defaults that %o gets from a policy without these settings', (more, checks) => {
    const own = service({ ...more, overrides: ['health', 'pool'] });
    const defaults = { health: { checks }, pool: {} };
    expect(findShownSettings({ ...toInheritableDraft(own), ...INHERITED }, own, policy({}))).toEqual(defaults);
    const moved = { ...toInheritableDraft(service(more)), policy: 'other' };
    expect(findShownSettings(moved, service(more), policy({}))).toEqual(defaults);
  });

  it('shows the settings of a newly chosen policy', () => {
    const other = { health: { checks: [{ kind: 'icmp' }] }, pool: { panicPercent: 0 } };
    const draft = { ...toInheritableDraft(service({})), policy: 'other' };
    expect(findShownSettings(draft, service({}), policy(other))).toEqual(other);
  });
});
