import { expect, it } from 'vitest';
import { mayLockOut } from './may-lock-out.js';

const SPECS = {
  firewall: { enabled: true, panelSources: [], memberNetworks: [] },
  'firewall-rule': { action: 'allow', ports: ['udp/51820'], sources: [], roles: [], interface: '' },
};
const [OFFICE, HOME] = ['198.51.100.0/24', '203.0.113.7'];

it.each([
  ['firewall', null, {}, true],
  ['firewall', { enabled: false }, {}, true],
  ['firewall', {}, { panelSources: [OFFICE] }, true],
  ['firewall', { panelSources: [OFFICE] }, { panelSources: [HOME] }, true],
  ['firewall', { panelSources: [OFFICE] }, { panelSources: [HOME, OFFICE] }, false],
  ['firewall', { panelSources: [OFFICE] }, {}, false],
  ['firewall', { memberNetworks: [OFFICE] }, {}, true],
  ['firewall', { keepListeners: true }, { keepListeners: false }, true],
  ['firewall-rule', null, {}, false],
  ['firewall-rule', {}, null, true],
  ['firewall-rule', {}, { interface: 'eth1' }, true],
  ['firewall-rule', null, { action: 'block' }, true],
  ['firewall-rule', { action: 'block' }, { action: 'block', sources: [HOME] }, false],
  ['firewall-rule', { action: 'block' }, null, false],
] as const)('a change of a %s from %j to %j needs a confirmation: %s', (type, before, after, isRisky) => {
  const toBody = (spec: object | null) => spec && { spec: { ...SPECS[type], ...spec } };
  expect(mayLockOut({ type, id: '', name: '', before: toBody(before), after: toBody(after) })).toBe(isRisky);
});
