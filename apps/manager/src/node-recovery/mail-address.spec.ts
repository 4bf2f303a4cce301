import { expect, it } from 'vitest';
import { warnOfMailAddress } from './mail-address.js';

const node = { name: 'new', addresses: [{ address: '192.0.2.3', prefixLength: 24 }] };

it.each([
  ['a free address in the network', '192.0.2.25', 24, []],
  ['a free address elsewhere', '198.51.100.25', 24, ['is in no network of new']],
  ['the own address of a lost neighbour', '192.0.2.2', null, ['is not an address of new']],
  ['a node address that the new node has inherited', '192.0.2.3', null, []],
])('judges a mail service at %s', (_name, address, prefixLength, reasons) => {
  expect(warnOfMailAddress({ address, prefixLength }, node, [])).toEqual(
    reasons.map((reason): unknown => expect.stringContaining(reason)),
  );
});
