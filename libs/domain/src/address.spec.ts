import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  canonicalAddress,
  familyOf,
  isInNetwork,
  isPrivateAddress,
  reservedPlaceOf,
  unusableBecause,
} from './address.js';

describe(canonicalAddress.name, () => {
  it.each([
    ['10.0.0.1', '10.0.0.1'],
    ['FD00:0:0::0001', 'fd00::1'],
    ['fd00:0:0:1:0:0:0:1', 'fd00:0:0:1::1'],
    ['::', '::'],
    ['2001:DB8:0:0:0:0:0:00F0', '2001:db8::f0'],
    ['no:address:at:all', 'no:address:at:all'],
  ])('normalizes %s to %s', (text, spelled) => {
    expect(canonicalAddress(text)).toBe(spelled);
  });

  it('leaves a canonical address unchanged', async () => {
    await fc.assert(
      fc.property(fc.oneof(fc.ipV4(), fc.ipV6()), (text) => {
        const canonical = canonicalAddress(text);
        expect(canonicalAddress(canonical)).toBe(canonical);
        expect(familyOf(canonical)).toBe(familyOf(text));
      }),
    );
  });
});

describe(isInNetwork.name, () => {
  it.each([
    ['10.0.0.9', '10.0.0.1', 24, true],
    ['10.0.1.9', '10.0.0.1', 24, false],
    ['fd00::9', 'fd00::1', 64, true],
    ['fd01::9', 'fd00::1', 64, false],
    ['10.0.0.9', 'fd00::1', 64, false],
  ])('%s in %s/%i: %s', (address, network, prefixLength, expected) => {
    expect(isInNetwork(address, network, prefixLength)).toBe(expected);
  });
});

describe(reservedPlaceOf.name, () => {
  it.each([
    ['10.80.0.0', 24, 'network'],
    ['10.80.0.255', 24, 'broadcast'],
    ['10.80.0.255', 16, null],
    ['10.80.0.128', 25, 'network'],
    ['10.80.0.127', 25, 'broadcast'],
    ['10.80.0.3', 30, 'broadcast'],
    ['10.80.0.2', 31, null],
    ['10.80.0.3', 31, null],
    ['10.80.0.0', 32, null],
    ['fd00::', 64, 'subnet-router'],
    ['fd00::ffff:ffff:ffff:ffff', 64, null],
    ['fd00::', 127, null],
    ['fd00::', 128, null],
    ['fd00::1', 64, null],
  ])('%s/%i: %s', (address, prefixLength, place) => {
    expect(reservedPlaceOf(address, prefixLength)).toBe(place);
  });
});

describe(unusableBecause.name, () => {
  it.each([
    ['0.0.0.0', 'unspecified'],
    ['::', 'unspecified'],
    ['127.0.0.1', 'loopback'],
    ['::1', 'loopback'],
    ['224.0.0.18', 'multicast'],
    ['ff02::1', 'multicast'],
    ['255.255.255.255', 'broadcast'],
    ['169.254.1.1', 'link-local'],
    ['fe80::1', 'link-local'],
    ['::ffff:10.0.0.1', 'IPv4 address'],
  ])('%s: %s', (address, word) => {
    expect(unusableBecause(address)).toContain(word);
  });

  it.each(['10.0.0.1', '192.0.2.1', '8.8.8.8', '2001:db8::1', 'fd00::1'])('%s can be used', (address) => {
    expect(unusableBecause(address)).toBeNull();
  });
});

describe(isPrivateAddress.name, () => {
  it.each([
    ['10.1.2.3', true],
    ['172.31.0.1', true],
    ['192.168.0.1', true],
    ['100.64.0.1', true],
    ['fd00::1', true],
    ['172.32.0.1', false],
    ['192.0.2.1', false],
    ['2001:db8::1', false],
  ])('%s → %s', (address, isPrivate) => {
    expect(isPrivateAddress(address)).toBe(isPrivate);
  });
});
