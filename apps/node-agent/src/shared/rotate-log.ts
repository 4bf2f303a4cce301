import { copyFile, stat, truncate } from 'node:fs/promises';

/** Keeps one earlier part of a log. It is copied and emptied, so that programs which append to it need no signal. */
export async function rotateIfLarge(log: string, maxBytes: number): Promise<void> {
  if (((await stat(log).catch(() => null))?.size ?? 0) <= maxBytes) return;
  // On a full disk the copy fails, and emptying the log matters even more.
  await copyFile(log, `${log}.1`).catch(() => undefined);
  await truncate(log);
}
