import { execFileSync } from 'node:child_process';
import { mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { newMessage } from '../dispatch/testing/dispatch-fixture.js';
import { Spool } from './spool.js';

it('refuses messages for as long as its disk is full, also if no client sends any', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'dtest-spool-'));
  execFileSync('/usr/bin/mount', ['-t', 'tmpfs', '-o', 'size=1m', 'small', directory]);
  const spool = new Spool({
    directory: () => directory,
    limits: () => ({ mostMessages: 10 }),
    onQueued: () => undefined,
    complain: () => undefined,
  });
  onTestFinished(async () => {
    vi.useRealTimers();
    await spool.close();
    execFileSync('/usr/bin/umount', ['-l', directory]);
    await rm(directory, { recursive: true });
  });
  await spool.open();
  const files = await readdir(directory);
  const filler = join(directory, 'filler');
  await expect(writeFile(filler, Buffer.alloc(2 * 1024 ** 2))).rejects.toThrow('ENOSPC');
  vi.useFakeTimers({ toFake: ['performance'] });

  await expect(spool.accept(newMessage('refused'), null, null)).rejects.toThrow('the spool cannot be written');
  vi.advanceTimersByTime(3_600_000);
  await spool.recover();
  expect(spool.refusal).toContain('ENOSPC');

  await rm(filler);
  await spool.recover();
  expect(spool.refusal).toBeNull();
  expect(await spool.accept(newMessage('stored'), null, null)).toBeNull();
  expect(await readdir(directory)).toEqual(files);
});
