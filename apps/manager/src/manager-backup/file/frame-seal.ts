import { createCipheriv, createDecipheriv, createHash, randomBytes, scrypt } from 'node:crypto';
import { z } from 'zod';

export const TAG_BYTES = 16;

/**
 * The parameters for deriving a file's key from the passphrase. scrypt (RFC 7914) needs 128 × cost × blockSize bytes of
 * memory.
 */
export const encryption = z.object({
  cipher: z.literal('aes-256-gcm'),
  derivation: z.literal('scrypt'),
  salt: z.base64(),
  /** The scrypt cost is limited, so that a crafted file cannot make the reader allocate more than 1 GiB. */
  cost: z
    .number()
    .int()
    .min(2)
    .max(2 ** 20),
  blockSize: z.literal(8),
  parallelization: z.number().int().min(1).max(4),
});
export type Encryption = z.infer<typeof encryption>;

/**
 * The position of a frame in the file. The frame's authentication tag covers the position, so a frame cannot be
 * dropped, moved or passed off as the last frame without detection.
 */
interface Place {
  readonly index: number;
  readonly isLast: boolean;
}

/** Protects each frame of a file with a tag, and optionally encrypts it. */
export interface FrameSeal {
  close(plain: Buffer, place: Place): { readonly body: Buffer; readonly tag: Buffer };
  /** Returns null if the tag does not match. */
  open(body: Buffer, tag: Buffer, place: Place): Buffer | null;
}

export const newEncryption = (): Encryption => ({
  cipher: 'aes-256-gcm',
  derivation: 'scrypt',
  salt: randomBytes(16).toString('base64'),
  cost: 2 ** 17,
  blockSize: 8,
  parallelization: 1,
});

/** `head` is the file's header, which is authenticated together with every frame. */
export async function passphraseSeal(passphrase: string, given: Encryption, head: Buffer): Promise<FrameSeal> {
  const key = await keyOf(passphrase, given);
  return {
    close: (plain, place) => {
      const cipher = createCipheriv('aes-256-gcm', key, nonceOf(place)).setAAD(head);
      const body = Buffer.concat([cipher.update(plain), cipher.final()]);
      return { body, tag: cipher.getAuthTag() };
    },
    open: (body, tag, place) => {
      const decipher = createDecipheriv('aes-256-gcm', key, nonceOf(place), { authTagLength: TAG_BYTES });
      decipher.setAAD(head).setAuthTag(tag);
      try {
        return Buffer.concat([decipher.update(body), decipher.final()]);
      } catch {
        return null;
      }
    },
  };
}

/**
 * Protects frames with a checksum, which detects only accidental corruption. The frames are not encrypted, and
 * deliberate changes are not detected.
 */
export function checksumSeal(head: Buffer): FrameSeal {
  const tagOf = (body: Buffer, place: Place): Buffer =>
    createHash('sha256').update(head).update(nonceOf(place)).update(body).digest().subarray(0, TAG_BYTES);
  return {
    close: (plain, place) => ({ body: plain, tag: tagOf(plain, place) }),
    open: (body, tag, place) => (tagOf(body, place).equals(tag) ? body : null),
  };
}

/** Each file has its own key, so the frame index is enough to make the nonce unique. */
function nonceOf({ index, isLast }: Place): Buffer {
  const nonce = Buffer.alloc(12);
  nonce.writeUIntBE(index, 0, 6);
  nonce.writeUInt8(isLast ? 1 : 0, 11);
  return nonce;
}

function keyOf(passphrase: string, { salt, cost, blockSize, parallelization }: Encryption): Promise<Buffer> {
  const options = { N: cost, r: blockSize, p: parallelization, maxmem: 256 * cost * blockSize + 2 ** 20 };
  return new Promise((resolve, reject) => {
    // scrypt throws synchronously if the cost is not a power of two; the promise turns that into a rejection.
    scrypt(passphrase.normalize('NFC'), Buffer.from(salt, 'base64'), 32, options, (error, key) => {
      if (error === null) resolve(key);
      else reject(error);
    });
  });
}
