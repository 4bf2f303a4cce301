/** The decoded content of a text file. */
export interface DecodedText {
  readonly text: string;
  /** True if the file had invalid bytes, for example from a legacy code page. Each was replaced with U+FFFD. */
  readonly isDamaged: boolean;
}

/** The number of bytes to sample when detecting UTF-16. */
const SAMPLE_BYTES = 256;

/** Detects UTF-16, which `> file` writes in Windows PowerShell 5. Some tools omit the byte order mark. */
function encodingOf(bytes: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  const zeros = [0, 0];
  for (const [at, byte] of bytes.subarray(0, SAMPLE_BYTES).entries())
    if (byte === 0) zeros[at % 2] = (zeros[at % 2] ?? 0) + 1;
  const [even = 0, odd = 0] = zeros;
  const half = Math.min(bytes.length, SAMPLE_BYTES) / 4;
  if (odd > half && even === 0) return 'utf-16le';
  return even > half && odd === 0 ? 'utf-16be' : 'utf-8';
}

/** Reads UTF-8 and UTF-16, with and without a byte order mark. */
export function decodeText(bytes: Uint8Array): DecodedText {
  const encoding = encodingOf(bytes);
  try {
    return { text: new TextDecoder(encoding, { fatal: true }).decode(bytes), isDamaged: false };
  } catch {
    return { text: new TextDecoder(encoding).decode(bytes), isDamaged: true };
  }
}
