import { describe, expect, it } from 'vitest';
import { readDocuments } from './document.js';
import { isSecretField, resolveSecrets } from './secrets.js';

describe("a SIM card's PIN", () => {
  it('is read from the environment', () => {
    const text =
      'kind: sms-link\nname: gsm\nspec:\n  transport:\n    devices: [{ path: /dev/ttyUSB0, pinFrom: PIN }]\n';
    const bodies = readDocuments([{ name: 'a.yaml', text }]).map((one) => resolveSecrets(one, { PIN: '4711' }, []));
    expect(bodies).toEqual([
      { name: 'gsm', spec: { transport: { devices: [{ path: '/dev/ttyUSB0', pin: '4711' }] } } },
    ]);
  });

  it('counts as a secret', () => {
    expect(isSecretField('spec.transport.devices.0.pin')).toBe(true);
  });
});
