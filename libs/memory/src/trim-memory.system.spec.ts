import koffi from 'koffi';
import { expect, it, onTestFinished, vi } from 'vitest';
import { trimMemoryRegularly } from './trim-memory.js';

const [BLOCKS, BLOCK_BYTES] = [4000, 32_768];

it('returns memory that was freed between blocks in use', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const libc = koffi.load('libc.so.6');
  const malloc = libc.func('void *malloc(size_t size)');
  const memset = libc.func('void *memset(void *block, int value, size_t size)');
  const free = libc.func('void free(void *block)');
  const blocks = Array.from({ length: BLOCKS }, (): unknown => memset(malloc(BLOCK_BYTES), 1, BLOCK_BYTES));
  for (const block of blocks.filter((_, index) => index % 20 !== 0)) free(block);

  trimMemoryRegularly();
  const bytesBefore = process.memoryUsage.rss();
  vi.advanceTimersToNextTimer();
  expect(bytesBefore - process.memoryUsage.rss()).toBeGreaterThan((BLOCKS * BLOCK_BYTES) / 2);
});
