import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { encodeFrame, FrameType } from '../wire/frame.js';
import { CONTROL_FD, Guest } from './guest.js';

let consoleLog: string;

beforeEach(() => {
  const dir = mkdtempSync(join(tmpdir(), 'dtest-guest-'));
  consoleLog = join(dir, 'console.log');
  return () => rmSync(dir, { recursive: true });
});

/** A shell script plays QEMU. */
const boot = (script: string, stallLimitMs: number): Promise<Guest> =>
  Guest.boot({ argv: ['sh', '-c', script, consoleLog], consoleLog, stallLimitMs });

describe('Guest.boot', () => {
  it('waits beyond the limit for a guest that makes progress', async () => {
    const ready = encodeFrame(FrameType.ready, 0, '{"kernelRelease":"slow"}').toString('base64');
    const steps = 'for step in $(seq 40); do echo $step >>"$0"; sleep 0.2; done';
    const guest = await boot(`${steps}; echo ${ready} | base64 -d >&${CONTROL_FD}; exec sleep 500`, 5000);
    await guest.powerOff();
    expect(guest.ready).toEqual({ kernelRelease: 'slow' });
  });

  it.each([
    ['sleeps', 'exec sleep 500'],
    ['spins', 'while :; do :; done'],
  ])('gives up on a guest that only %s', async (_, script) => {
    await expect(boot(`echo stuck >"$0"; ${script}`, 1000)).rejects.toThrow('it made no progress for 1 s. stuck');
  });
});
