import { execFileSync } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { DataDirectory } from './data-directory.js';

const limitAddressSpace = (bytes: string) => execFileSync('prlimit', [`--pid=${process.pid}`, `--as=${bytes}:`]);

it('creates a server on a node with little address space', { timeout: 120_000 }, async () => {
  const parent = await mkdtemp(join(tmpdir(), 'directorate-data-'));
  onTestFinished(() => rm(parent, { recursive: true }));
  limitAddressSpace(String(2 ** 39));
  onTestFinished(() => void limitAddressSpace('unlimited'));
  const directory = new DataDirectory(join(parent, 'service'));
  await directory.create();
  expect(await directory.hasData()).toBe(true);
});
