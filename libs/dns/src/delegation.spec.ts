import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { type Answer, decode, encode } from 'dns-packet';
import { describe, expect, it, onTestFinished } from 'vitest';
import { checkDelegation } from './delegation.js';
import { computeDelegationSigner } from './dnssec.js';

const ZONE = 'example.net';
/** The key and the DS record of the example in RFC 6605 section 6.1. */
const PUBLIC_KEY = 'GojIhhXUN/u4v54ZQqGSnyhWJwaubCvTmeexv7bR6edbkrSqQpF64cYbcB7wNcP+e+MAnLr+Wi9xMWyQLc8NAA==';
const DIGEST = 'b4c8c1fe2e7477127b27115656ad6256f424625bf5c1e2770ce6d6e37df61d17';
const signer = computeDelegationSigner(ZONE, PUBLIC_KEY);

const ns = (data: string): Answer => ({ type: 'NS', name: ZONE, data });
const ds = (keyTag: number): Answer => ({
  type: 'DS',
  name: ZONE,
  data: { keyTag, algorithm: 13, digestType: 2, digest: Buffer.from(DIGEST, 'hex') },
});

async function startResolver(records: readonly Answer[], responseCode = 0): Promise<string> {
  const socket = createSocket('udp4').on('message', (bytes, { port, address }) => {
    const { id, questions = [] } = decode(bytes);
    const answers = records.filter(({ type }) => type === questions[0]?.type);
    socket.send(encode({ type: 'response', id, flags: responseCode, questions, answers }), port, address);
  });
  await once(socket.bind(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void socket.close());
  return `127.0.0.1:${socket.address().port}`;
}

describe(checkDelegation.name, () => {
  it.each([
    [[ns('NS1.hosting.example'), ds(55_648)], signer, 'delegated', /DNSSEC is active/],
    [[ns('ns1.hosting.example')], signer, 'delegated', /not active until the registrar/],
    [[ns('ns1.hosting.example'), ds(1)], signer, 'broken', /Replace it/],
    [[ns('ns1.hosting.example'), ds(55_648)], null, 'broken', /Remove it, or turn DNSSEC on/],
    [[ns('ns1.hosting.example'), ns('ns.old.example')], null, 'elsewhere', /uses ns.old.example, /],
    [[ns('ns.old.example'), ds(1)], null, 'elsewhere', /First remove the domain's DS record/],
    [[], null, 'elsewhere', /has no name servers yet/],
  ])('judges case %#', async (records, ownSigner, state, reason) => {
    const expected = { zone: ZONE, nameServers: ['ns1.hosting.example'], signer: ownSigner };
    const resolvers = [await startResolver([], 2), await startResolver(records)];
    expect(await checkDelegation(expected, resolvers)).toEqual({
      state,
      reason: expect.stringMatching(reason) as string,
    });
  });

  it('does not guess if the lookup fails', async () => {
    const { state } = await checkDelegation({ zone: ZONE, nameServers: [], signer }, [await startResolver([], 2)]);
    expect(state).toBe('unknown');
  });
});
