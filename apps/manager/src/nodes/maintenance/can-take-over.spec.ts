import { describe, expect, it } from 'vitest';
import { canTakeOver } from './can-take-over.js';

const failing = (...concerns: string[]) => ({
  appliedRevision: 3,
  applied: { 'ipvs-table': 7, network: 7 },
  failures: [{ subject: 'web', message: 'no', part: 'ipvs-table', concerns }],
});
const whole = { appliedRevision: 7, failures: [] };

describe(canTakeOver.name, () => {
  it('requires every service that the other director serves', () => {
    expect(canTakeOver(whole, 7, whole)).toBe(true);
    expect(canTakeOver(whole, 8, whole)).toBe(false);
    expect(canTakeOver(failing('web'), 7, whole)).toBe(false);
    expect(canTakeOver(failing('web'), 7, null)).toBe(false);
  });

  it('does not wait for a service that no director serves anyway', () => {
    expect(canTakeOver(failing('web'), 7, failing('web', 'tcp 10.0.0.1:80'))).toBe(true);
    expect(canTakeOver(failing('web'), 8, failing('web'))).toBe(false);
    expect(canTakeOver(failing('web', 'mail'), 7, failing('web'))).toBe(false);
  });

  it('relies on the applied revision if the agent reports nothing more detailed', () => {
    expect(canTakeOver({ appliedRevision: 3, failures: [] }, 7, whole)).toBe(false);
  });
});
