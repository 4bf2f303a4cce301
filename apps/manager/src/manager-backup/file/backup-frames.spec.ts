import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { readFrames, writeFrames } from './backup-frames.js';
import type { BackupHead } from './backup-head.js';
import { newEncryption } from './frame-seal.js';

const head: BackupHead = {
  release: '0.2.0',
  createdAt: '2026-12-21T06:00:00.000Z',
  clusterId: 'c',
  clusterName: 'main',
  migrations: ['a'],
  encryption: null,
};
/** The same header as in a real backup, but with cheap key derivation, so that the tests run quickly. */
const secret: BackupHead = { ...head, encryption: { ...newEncryption(), cost: 2 } };

async function* pieces(bytes: Buffer, size: number): AsyncGenerator<Buffer> {
  for (let at = 0; at < bytes.length; at += size) yield await Promise.resolve(bytes.subarray(at, at + size));
}

async function all(content: AsyncIterable<Buffer>): Promise<Buffer> {
  const chunks: Buffer[] = [];
  for await (const chunk of content) chunks.push(chunk);
  return Buffer.concat(chunks);
}

const write = (given: BackupHead, passphrase: string | null, content: Buffer): Promise<Buffer> =>
  all(writeFrames(given, passphrase, pieces(content, 100_000)));

async function read(bytes: Buffer, passphrase: string | null, size = 65_536): Promise<Buffer> {
  return all((await readFrames(pieces(bytes, size), passphrase, 'FILE')).content);
}

const large = Buffer.alloc(600_000, 'directorate ');

describe(readFrames.name, () => {
  it.each([
    ['plain', head, null],
    ['encrypted', secret, 'a passphrase'],
  ])('reads back the content that was written, %s', async (_how, given, passphrase) => {
    for (const content of [Buffer.alloc(0), Buffer.from('x'), large]) {
      expect((await read(await write(given, passphrase, content), passphrase)).equals(content)).toBe(true);
    }
  });

  it('encrypts the content with the passphrase', async () => {
    const written = await write(secret, 'a passphrase', large);
    expect(written.includes('directorate directorate')).toBe(false);
    await expect(read(written, 'another one')).rejects.toThrow('The passphrase for FILE is wrong');
    await expect(read(written, null)).rejects.toThrow('is encrypted');
    await expect(read(await write(head, null, large), 'one')).rejects.toThrow('is not encrypted');
  });

  it.each([
    ['plain', head, null],
    ['encrypted', secret, 'a passphrase'],
  ])('detects every truncation and every changed byte, %s', async (_how, given, passphrase) => {
    const written = await write(given, passphrase, large);
    await fc.assert(
      fc.property(fc.nat(written.length - 1), fc.integer({ min: 1, max: 255 }), async (at, change) => {
        await expect(read(written.subarray(0, at), passphrase)).rejects.toThrow(/FILE/);
        const changed = Buffer.from(written);
        changed[at] = (changed[at] ?? 0) ^ change;
        await expect(read(changed, passphrase)).rejects.toThrow(/FILE/);
      }),
      { seed: 20_261_221, numRuns: 60 },
    );
    await expect(read(Buffer.concat([written, Buffer.from('x')]), passphrase)).rejects.toThrow('damaged');
  });

  it('reports a file that is not a backup, or that a newer release wrote', async () => {
    for (const text of ['', 'PGDMP', '#!/bin/sh\n', 'directorate-backup\n', `directorate-backup x\n{}\n`]) {
      await expect(read(Buffer.from(text), null)).rejects.toThrow(/FILE is (not a Directorate backup|truncated)/);
    }
    await expect(read(Buffer.from('directorate-backup 2\n{}\n'), null)).rejects.toThrow('FILE has format version 2');
  });

  it('reads a header that arrives byte by byte', async () => {
    expect((await read(await write(head, null, Buffer.from('abc')), null, 1)).toString()).toBe('abc');
  });
});
