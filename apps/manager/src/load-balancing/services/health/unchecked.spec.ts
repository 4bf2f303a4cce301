import { describe, expect, it } from 'vitest';
import { serviceHealth } from '#libs/contracts';
import { uncheckedHint } from './unchecked.js';

const service = { name: 'x', kind: 'address', protocol: 'udp', port: 53, health: serviceHealth.parse({}) } as const;

describe(uncheckedHint.name, () => {
  it.each([
    [{}, '{"kind":"dns"}'],
    [{ port: 514 }, '{"kind":"icmp"}'],
    [{ protocol: 'sctp', port: 3868 }, '{"kind":"icmp"}'],
    [{ kind: 'firewall-mark', protocol: null, port: null }, '{"kind":"tcp","port":80}'],
  ] as const)('proposes for %j the check %s', (change, check) => {
    const hint = uncheckedHint({ ...service, ...change })?.hint;
    expect(hint).toContain('x has no health check');
    expect(hint).toContain(`"checks":[${check}]`);
  });

  it('gives no hint when the servers have a health check', () => {
    expect(uncheckedHint({ ...service, health: serviceHealth.parse({ checks: [{ kind: 'dns' }] }) })).toBeNull();
    expect(uncheckedHint({ ...service, health: serviceHealth.parse({ passive: {} }) })).toBeNull();
  });
});
