import { describe, expect, it } from 'vitest';
import { fixCommand } from './fix-command.js';

describe(fixCommand.name, () => {
  it('exists for a check that does not pass, and contains only text from the manager', () => {
    expect(fixCommand({ check: 'clock-skew', result: 'fail' })).toContain('chrony');
    expect(fixCommand({ check: 'method-tunneling', result: 'warn' })).toBe('modprobe -a ipip ip6_tunnel');
  });

  it.each([
    ['passes', 'clock-skew', 'pass'],
    ['has none that helps', 'hosted-data', 'fail'],
    ['is of a name that only the node knows', 'rm -rf /', 'fail'],
    ['is of a name that objects have', 'no-such-check', 'warn'],
  ] as const)('is null for a check that %s', (_what, check, result) => {
    expect(fixCommand({ check, result })).toBeNull();
  });
});
