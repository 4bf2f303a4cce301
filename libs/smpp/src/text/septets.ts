const SEPTET_BITS = 7;
const CR = 0x0d;

/** Packs septets into octets. After a header, `skippedBits` aligns the text to a septet boundary (section 9.2.3.24). */
export function pack(septets: Uint8Array, skippedBits = 0): Buffer {
  const packed = Buffer.alloc(Math.ceil((skippedBits + septets.length * SEPTET_BITS) / 8));
  for (const [place, septet] of septets.entries()) {
    const bit = skippedBits + place * SEPTET_BITS;
    const [octet, shift] = [bit >> 3, bit & 7];
    packed[octet] = (packed[octet] ?? 0) | ((septet << shift) & 0xff);
    if (shift > 1) packed[octet + 1] = septet >> (8 - shift);
  }
  return packed;
}

export function unpack(octets: Uint8Array, count: number, skippedBits = 0): Buffer {
  return Buffer.from(
    Array.from({ length: count }, (_, place) => {
      const bit = skippedBits + place * SEPTET_BITS;
      const [octet, shift] = [bit >> 3, bit & 7];
      return (((octets[octet] ?? 0) | ((octets[octet + 1] ?? 0) << 8)) >> shift) & 0x7f;
    }),
  );
}

/** The number of fill bits between a header and the text after it. */
export const gapBehind = (headerOctets: number): number =>
  (SEPTET_BITS - ((headerOctets * 8) % SEPTET_BITS)) % SEPTET_BITS;

/**
 * Packs a text for SMPP, which has no field for the number of septets. Seven spare bits would be read as `@`, so they
 * are filled with CR (3GPP TS 23.038, section 6.1.2.3.1).
 */
export function packWithPadding(septets: Uint8Array, headerOctets: number): Buffer {
  const gap = gapBehind(headerOctets);
  const hasSpareSeptet = (gap + septets.length * SEPTET_BITS) % 8 === 1;
  return pack(hasSpareSeptet ? Buffer.concat([septets, Buffer.of(CR)]) : septets, gap);
}

/** Peers fill seven spare bits with either CR or zeros. */
export function unpackWithPadding(octets: Uint8Array, headerOctets: number): Buffer {
  const gap = gapBehind(headerOctets);
  const bits = Math.max(0, octets.length * 8 - gap);
  const septets = unpack(octets, Math.floor(bits / SEPTET_BITS), gap);
  const isPadded = bits % SEPTET_BITS === 0 && (septets.at(-1) === CR || septets.at(-1) === 0);
  return isPadded ? septets.subarray(0, -1) : septets;
}
