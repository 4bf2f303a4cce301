import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { CHAIN_START, chainHash } from './hash-chain.js';
import { canonicalJson } from '../../platform/common/canonical-json.js';

describe(canonicalJson.name, () => {
  it('ignores the order of keys and undefined fields', () => {
    expect(canonicalJson({ b: [1, { d: null, c: undefined }], a: 'x' })).toBe('{"a":"x","b":[1,{"d":null}]}');
  });

  it('produces JSON with the same content', async () => {
    await fc.assert(
      fc.property(fc.jsonValue(), (value) => {
        expect(JSON.parse(canonicalJson(value))).toEqual(JSON.parse(JSON.stringify(value)));
      }),
    );
  });
});

describe(chainHash.name, () => {
  it('depends on the content and on the previous hash', () => {
    const hash = chainHash(CHAIN_START, { action: 'user.create' });
    expect(hash).toMatch(/^[0-9a-f]{64}$/);
    expect(chainHash(CHAIN_START, { action: 'user.delete' })).not.toBe(hash);
    expect(chainHash(hash, { action: 'user.create' })).not.toBe(hash);
  });
});
