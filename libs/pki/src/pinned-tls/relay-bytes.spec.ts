import { PassThrough, Writable } from 'node:stream';
import { expect, it } from 'vitest';
import { relayBytes } from './relay-bytes.js';

it('frees a chunk only after a slow target has read it, and never a buffer that is shared', async () => {
  let received = '';
  const source = new PassThrough();
  const write = (chunk: Buffer, _encoding: string, done: () => void) =>
    void setTimeout(() => {
      received += chunk.toString();
      done();
    }, 5);
  relayBytes(source, new Writable({ write }));
  const [own, shared] = [Buffer.alloc(3, 'a'), Buffer.alloc(3, 'b')];
  source.write(own);
  await expect.poll(() => received).toBe('aaa');
  source.write(shared.subarray(1));
  await expect.poll(() => received).toBe('aaabb');
  source.write('c');
  await expect.poll(() => received).toBe('aaabbc');
  expect([own.length, shared.toString()]).toEqual([0, 'bbb']);
});
