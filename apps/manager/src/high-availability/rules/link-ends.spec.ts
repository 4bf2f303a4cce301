import { describe, expect, it } from 'vitest';
import { splitPrefix } from '#libs/domain';
import { findLinkEnds } from './link-ends.js';

const serverWith = (name: string, addresses: string): Parameters<typeof findLinkEnds>[1] => ({
  name,
  addresses: addresses.split(' ').map((text) => ({ prefixLength: 0, ...splitPrefix(text) })),
});
const findEnds = (network: string, first: string, second: string): ReturnType<typeof findLinkEnds> =>
  findLinkEnds(
    network,
    serverWith('one', `10.0.0.1/24 ${first}`.trim()),
    serverWith('two', `10.0.0.2/24 ${second}`.trim()),
  );

describe(findLinkEnds.name, () => {
  it.each([
    ['10.9.0.0/30', '10.9.0.1/30', '10.9.0.2/30'],
    ['10.9.0.2/30', '10.9.0.1/30', '10.9.0.2/30'],
    ['10.9.0.0/24', '10.9.0.1/30', '10.9.0.2/30'],
    ['10.9.0.0/31', '10.9.0.0/31', '10.9.0.1/31'],
    ['FD09:0::/64', 'fd09::1/64', 'fd09::2/64'],
  ])('finds in %s the ends %s and %s', (network, first, second) => {
    expect(findEnds(network, first, second)).toEqual({ first: splitPrefix(first), second: splitPrefix(second) });
  });

  it.each([
    ['10.9.0.0/30', '10.9.0.1/30', '', /^two has no address in .* only 10\.0\.0\.2\/24\./],
    ['10.9.0.0/30', '', 'fd09::2/64', /^one has no address .* two has no address/],
    ['10.9.0.0/30', '10.9.0.1/30', '10.9.0.1/30', /both have 10\.9\.0\.1/],
    ['10.9.0.0/24', '10.9.0.1/30', '10.9.0.9/24', /not in one network/],
    ['10.9.0.0/24', '10.9.0.1/24', '10.9.0.2/32', /not in one network/],
    ['10.0.0.0/8', '10.9.0.1/30', '10.9.0.2/30', /contains several networks of one/],
    ['10.0.0.8/30', '10.0.0.9/30', '10.0.0.10/30', /inside the network of 10\.0\.0\.1\/24/],
  ])('refuses %s with "%s" and "%s"', (network, first, second, words) => {
    expect(findEnds(network, first, second)).toEqual({ fault: expect.stringMatching(words) as string });
  });
});
