import { expect, it } from 'vitest';
import { canUnlockAfter } from './restic-locks.js';

it.each([
  ['a lock of this boot', '5m0s', 5700, true],
  ['a lock of a moment ago', '812.5ms', 120, true],
  ['a recent lock from before a power cut', '5m0.25s', 120, false],
  ['the same lock when it has expired', '31m0s', 1680, true],
  ['a lock of yesterday', '26h0m3s', 120, true],
  ['a lock from a clock that is ahead', '-4m0s', 5700, false],
])('decides about %s', (_name, age, uptimeSeconds, expected) => {
  const locked = new Error(
    `repository is already locked by PID 812 on filer-1 by root (UID 0, GID 0)\nlock was created at 2026-12-20 02:30:00 (${age} ago)`,
  );
  expect(canUnlockAfter(locked, uptimeSeconds)).toBe(expected);
});
