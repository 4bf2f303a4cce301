import { describe, expect, it } from 'vitest';
import { PublicSuffixes, publicSuffixes, readPublicSuffixes } from './public-suffixes.js';

describe(PublicSuffixes.name, () => {
  it.each([
    ['pay.shop.example', 'shop.example'],
    ['pay.shop.co.uk', 'shop.co.uk'],
    ['a.b.co.ck', 'b.co.ck'],
    ['a.www.ck', 'www.ck'],
    ['a.shop.xn--55qx5d.cn', 'shop.xn--55qx5d.cn'],
    ['co.uk', 'co.uk'],
  ])('finds the registered domain of %s', (domain, registered) => {
    expect(publicSuffixes().registeredDomain(domain)).toBe(registered);
  });

  it('names the package if the list is missing', () => {
    expect(() => readPublicSuffixes('/nonexistent')).toThrow(
      expect.objectContaining({ code: 'unavailable', hint: expect.stringContaining('publicsuffix') as string }),
    );
  });
});
