import { createRequire } from 'node:module';
import type * as Koffi from 'koffi';

const TRIM_EVERY_MS = 60_000;

/**
 * Gives freed memory back to the kernel. On its own, glibc returns only the end of its heap, and so keeps tens of
 * megabytes that V8 needed only to compile the program. Does nothing without koffi or glibc.
 */
export function trimMemoryRegularly(): void {
  const trim = loadMallocTrim();
  if (trim !== null) setInterval(() => trim(0), TRIM_EVERY_MS).unref();
}

function loadMallocTrim(): ((keptBytes: number) => void) | null {
  try {
    const koffi = createRequire(import.meta.url)('koffi') as typeof Koffi;
    return koffi.load('libc.so.6').func('int malloc_trim(size_t pad)');
  } catch {
    return null;
  }
}
