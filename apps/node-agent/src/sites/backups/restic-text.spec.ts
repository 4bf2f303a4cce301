import { describe, expect, it } from 'vitest';
import { canUnlockAfter } from './restic-text.js';

describe(canUnlockAfter.name, () => {
  const locked = new Error(
    'repository is already locked by PID 812 on filer-1 by root (UID 0, GID 0)\nlock was created at 2026-12-20 02:30:00 (5m0s ago)',
  );
  const at = (time: string): Date => new Date(`2026-12-20T${time}:00`);

  it.each([
    ['a lock of this boot', '02:35', '01:00', true],
    ['a recent lock from before a power cut', '02:35', '02:33', false],
    ['the same lock when it has expired', '03:01', '02:33', true],
  ])('%s', (_name, now, bootedAt, expected) => {
    expect(canUnlockAfter(locked, at(now), at(bootedAt))).toBe(expected);
  });
});
