import { describe, expect, it } from 'vitest';
import { followAddresses, type FollowingTerms, type SeenAddress } from './follow-addresses.js';

const address = (text: string): { address: string; prefixLength: number } => {
  const [address = '', length] = text.split('/');
  return { address, prefixLength: Number(length) };
};
const seen = (...texts: string[]): SeenAddress[] =>
  texts.map((text) => {
    const [device = '', where = '', managed] = text.split(' ');
    return { device, ...address(where), managed: managed === 'managed' };
  });

interface Case extends Partial<Pick<FollowingTerms, 'isSettled'>> {
  readonly known: readonly string[];
  readonly seen: readonly string[];
  readonly now: readonly string[];
  readonly moves?: Record<string, string>;
  readonly served?: readonly string[];
  readonly neverOnDevice?: readonly string[];
}

const CASES: Readonly<Record<string, Case>> = {
  'a new address takes the place of the old one': {
    known: ['10.0.0.41/24', 'fd00::41/64'],
    seen: ['lo 127.0.0.1/8', 'eth0 10.0.0.42/24', 'eth0 fd00::41/64'],
    now: ['10.0.0.42/24', 'fd00::41/64'],
    moves: { '10.0.0.41': '10.0.0.42' },
  },
  'a node that has lost its DHCP lease, and has only the overlay, keeps its address': {
    known: ['203.0.113.5/32', '10.213.74.1/24'],
    seen: ['dnet0 10.213.74.1/24'],
    now: ['203.0.113.5/32', '10.213.74.1/24'],
    isSettled: true,
  },
  'a node whose overlay is not set up keeps its addresses there, and no other address replaces them': {
    known: ['203.0.113.5/24', '2001:db8::5/64', '10.213.74.1/24', 'fd09::1/64'],
    seen: ['eth0 203.0.113.5/24', 'eth0 198.51.100.7/32', 'eth0 2001:db8::5/64', 'eth0 2001:db8::abcd/64'],
    now: ['203.0.113.5/24', '2001:db8::5/64', '10.213.74.1/24', 'fd09::1/64'],
    isSettled: true,
  },
  'an address in the overlay never replaces a lost one': {
    known: ['203.0.113.5/24', '2001:db8::5/64'],
    seen: ['eth0 203.0.113.5/24', 'dnet0 fd09::1/64'],
    now: ['203.0.113.5/24', '2001:db8::5/64', 'fd09::1/64'],
    served: ['2001:db8::5'],
  },
  'a machine that moved to another network': {
    known: ['10.0.0.41/24'],
    seen: ['eth0 192.0.2.9/26'],
    now: ['192.0.2.9/26'],
    moves: { '10.0.0.41': '192.0.2.9' },
  },
  'of two networks each keeps its own': {
    known: ['10.0.0.41/24', '10.1.0.41/24'],
    seen: ['eth1 10.1.0.7/24', 'eth0 10.0.0.7/24'],
    now: ['10.0.0.7/24', '10.1.0.7/24'],
    moves: { '10.0.0.41': '10.0.0.7', '10.1.0.41': '10.1.0.7' },
  },
  'a further address comes last': {
    known: ['10.0.0.41/24'],
    seen: ['eth0 10.0.0.50/24', 'eth0 10.0.0.41/24'],
    now: ['10.0.0.41/24', '10.0.0.50/24'],
  },
  'no address for a moment': { known: ['10.0.0.41/24'], seen: ['lo 127.0.0.1/8', 'lo ::1/128'], now: ['10.0.0.41/24'] },
  'the old one is gone after the new one came': {
    known: ['10.0.0.41/24', '10.0.0.42/24'],
    seen: ['eth0 10.0.0.42/24'],
    isSettled: true,
    now: ['10.0.0.42/24'],
    moves: { '10.0.0.41': '10.0.0.42' },
  },
  'one of several is away, perhaps for a moment': {
    known: ['10.0.0.41/24', '10.1.0.41/24'],
    seen: ['eth0 10.0.0.41/24'],
    now: ['10.0.0.41/24', '10.1.0.41/24'],
  },
  'one of several is away for good': {
    known: ['10.0.0.41/24', '10.1.0.41/24'],
    seen: ['eth0 10.0.0.41/24'],
    isSettled: true,
    now: ['10.0.0.41/24'],
  },
  'one that serves is away for good': {
    known: ['10.0.0.41/24', '10.1.0.41/24'],
    seen: ['eth0 10.0.0.41/24'],
    isSettled: true,
    served: ['10.1.0.41'],
    now: ['10.0.0.41/24', '10.1.0.41/24'],
  },
  'an address of a NAT router is on no device': {
    known: ['198.51.100.7/32', '10.0.0.41/24'],
    seen: ['eth0 10.0.0.42/24'],
    neverOnDevice: ['198.51.100.7'],
    now: ['198.51.100.7/32', '10.0.0.42/24'],
    moves: { '10.0.0.41': '10.0.0.42' },
    isSettled: true,
  },
  'virtual IPs and what the agent put there are nobody’s own': {
    known: ['10.0.0.41/24', '10.0.0.100/32', '10.0.0.99/32'],
    seen: ['eth0 10.0.0.41/24', 'lo 10.0.0.100/32', 'lo 10.0.0.99/32 managed', 'eth0 10.0.0.98/24 managed'],
    now: ['10.0.0.41/24'],
  },
  'one that was left on the loopback device': {
    known: ['10.0.0.41/24'],
    seen: ['eth0 10.0.0.41/24', 'lo 10.0.0.77/32'],
    now: ['10.0.0.41/24'],
  },
  'one that another program carries for others': {
    known: ['10.0.0.41/24'],
    seen: ['eth0 10.0.0.41/24', 'eth0 10.0.0.77/32'],
    now: ['10.0.0.41/24'],
  },
  'the changing addresses that a machine makes for itself': {
    known: ['fd00::41/64'],
    seen: ['eth0 fd00::41/64', 'eth0 fd00::abcd:1/64'],
    now: ['fd00::41/64'],
  },
  'another length of the prefix': { known: ['10.0.0.41/24'], seen: ['eth0 10.0.0.41/16'], now: ['10.0.0.41/16'] },
};

describe(followAddresses.name, () => {
  it.each(Object.entries(CASES))('%s', (_what, { known, now, moves = {}, isSettled = false, ...rest }) => {
    const never = new Set(rest.neverOnDevice);
    const onDevices = new Set(known.map((text) => address(text).address).filter((one) => !never.has(one)));
    const overlay = { ipv4: '10.213.74.0', ipv6: 'fd09::' };
    const terms = { reserved: new Set(['10.0.0.100']), onDevices, served: new Set(rest.served), isSettled, overlay };
    const followed = followAddresses(known.map(address), seen(...rest.seen), terms);
    expect(followed.addresses).toEqual(now.map(address));
    expect(Object.fromEntries(followed.moves)).toEqual(moves);
  });
});

it('does not learn the addresses of an overlay that has just been turned off', () => {
  const known = [address('203.0.113.5/24')];
  const none = new Set<string>();
  const terms = { reserved: none, onDevices: none, served: none, isSettled: true, overlay: null };
  expect(followAddresses(known, seen('eth0 203.0.113.5/24', 'dnet0 10.213.74.1/24'), terms).addresses).toEqual(known);
});
