import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { DomainError } from '#libs/errors';
import { toNetwork } from './address-provider.entity.js';
import { normalizeAddresses, overlaps } from './provider-rules.js';

it('treats addresses of one IPv6 network at Hetzner as that network', () => {
  const addresses = ['2001:DB8:5::1', '2001:db8:5:0::2/64', ' 198.51.100.7/32'];
  expect(normalizeAddresses({ type: 'hetzner-cloud', addresses })).toEqual(['2001:db8:5::/64', '198.51.100.7']);
});

it('refuses any text by name, or stores a stable network that contains it', async () => {
  const suffix = fc.oneof(
    fc.constant(''),
    fc.nat(140).map((length) => `/${length}`),
    fc.string({ maxLength: 3 }),
  );
  const property = fc.property(fc.oneof(fc.ipV4Extended(), fc.ipV4(), fc.ipV6(), fc.string()), suffix, (start, end) => {
    const text = `${start}${end}`;
    let addresses: string[];
    try {
      addresses = normalizeAddresses({ type: 'program', addresses: [text] });
    } catch (error) {
      return error instanceof DomainError;
    }
    expect(normalizeAddresses({ type: 'program', addresses })).toEqual(addresses);
    return addresses.every((one) => overlaps(toNetwork(one), toNetwork(text.trim())));
  });
  await fc.assert(property, { seed: 7, numRuns: 2000 });
});
