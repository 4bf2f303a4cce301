import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseNfsClient } from './nfs-clients.js';

const infoOf = ({ address = '10.0.0.11:823', status = 'confirmed', name = 'Linux NFSv4.1 web-1' }) => `clientid: 0x6d1
address: "${address}"
status: ${status}
seconds from last renew: 4
name: "${name}"
minor version: 1
Implementation name: "Linux 6.1.0"
callback address: "10.0.0.99:0"
`;
/** As the kernel quotes a name. */
const quote = (bytes: Uint8Array) =>
  Array.from(bytes, (byte) => {
    const character = String.fromCodePoint(byte);
    return /[ -~]/.test(character) && !/["\\]/.test(character) ? character : `\\x${byte.toString(16).padStart(2, '0')}`;
  }).join('');

describe(parseNfsClient.name, () => {
  it.each([
    ['10.0.0.11:823', '10.0.0.11'],
    ['[2001:db8::1]:823', '2001:db8::1'],
  ])('reads a client at %s', (endpoint, address) => {
    const client = parseNfsClient(infoOf({ address: endpoint }));
    expect(client).toEqual({ name: 'Linux NFSv4.1 web-1', address, silentSeconds: 4 });
  });

  it.each([infoOf({ status: 'unconfirmed' }), ''])('ignores a client that is unconfirmed or gone', (info) => {
    expect(parseNfsClient(info)).toBeNull();
  });

  it('gets the bytes of any name back', async () => {
    await fc.assert(
      fc.property(fc.uint8Array(), (bytes) => {
        const name = parseNfsClient(infoOf({ name: quote(bytes) }))?.name ?? 'missing';
        expect(Buffer.from(name, 'latin1')).toEqual(Buffer.from(bytes));
      }),
    );
  });
});
