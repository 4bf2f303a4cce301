import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { Watchdog } from './watchdog.js';

const dir = mkdtempSync(join(tmpdir(), 'watchdog-'));
const logged: string[] = [];
const record = (message: string): void => void logged.push(message);
const log = { info: record, error: record };

afterAll(() => rmSync(dir, { recursive: true }));

describe('the watchdog', () => {
  it('is started once, is never fed, and is stopped with the magic character', () => {
    const path = join(dir, 'device');
    writeFileSync(path, '');
    const watchdog = new Watchdog(path, log);
    const written = [false, true, true, false, false, true, false].map((isWanted) => {
      watchdog.setReset(isWanted);
      return readFileSync(path, 'utf8');
    });
    expect(written).toEqual(['', '1', '1', '1V', '1V', '1V1', '1V1V']);
  });

  it('logs a missing device, and does not create a file in its place', () => {
    const path = join(dir, 'missing');
    const watchdog = new Watchdog(path, log);
    for (const isWanted of [true, false]) watchdog.setReset(isWanted);
    expect([existsSync(path), logged.at(-1)]).toEqual([false, 'the watchdog could not be used']);
  });
});
