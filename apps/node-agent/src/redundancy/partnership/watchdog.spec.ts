import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { Watchdog } from './watchdog.js';

const dir = mkdtempSync(join(tmpdir(), 'watchdog-'));
const logged: string[] = [];
const record = (message: string): void => void logged.push(message);
const log = { info: record, error: record };
const modules = { load: vi.fn<(name: string) => Promise<void>>().mockRejectedValue(new Error('Module not found.')) };

afterAll(() => rmSync(dir, { recursive: true }));

describe('the watchdog', () => {
  it('is started once, is never fed, and is stopped with the magic character', () => {
    const path = join(dir, 'device');
    writeFileSync(path, '');
    const watchdog = new Watchdog(path, log, modules);
    const written = [false, true, true, false, false, true, false].map((isWanted) => {
      watchdog.setReset(isWanted);
      return readFileSync(path, 'utf8');
    });
    expect(written).toEqual(['', '1', '1', '1V', '1V', '1V1', '1V1V']);
  });

  it('tries softdog once for a missing device of the kernel, and logs a failure', async () => {
    await new Watchdog(join(dir, 'elsewhere'), log, modules).provide();
    expect(modules.load).not.toHaveBeenCalled();

    const watchdog = new Watchdog('/dev/watchdog-missing', log, modules);
    await watchdog.provide();
    await watchdog.provide();
    expect(modules.load.mock.calls).toEqual([['softdog']]);
    expect(logged.at(-1)).toBe('the software watchdog could not be loaded');
  });

  it('is unavailable while another program, such as systemd, has started it', () => {
    const [path, state] = [join(dir, 'watchdog'), join(dir, 'watchdog0/state')];
    const watchdog = new Watchdog(path, log, modules, dir);
    expect(watchdog.isAvailable()).toBe(false);
    writeFileSync(path, '');
    expect(watchdog.isAvailable()).toBe(true);
    mkdirSync(join(dir, 'watchdog0'));
    writeFileSync(state, 'inactive\n');
    expect(watchdog.isAvailable()).toBe(true);
    writeFileSync(state, 'active\n');
    expect(watchdog.isAvailable()).toBe(false);
    watchdog.setReset(true);
    expect(watchdog.isAvailable()).toBe(true);
    watchdog.setReset(false);
  });

  it('logs a missing device, and does not create a file in its place', () => {
    const path = join(dir, 'missing');
    const watchdog = new Watchdog(path, log, modules);
    for (const isWanted of [true, false]) watchdog.setReset(isWanted);
    expect([existsSync(path), logged.at(-1)]).toEqual([false, 'the watchdog could not be used']);
  });
});
