import { execFile } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir, uptime } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { LIFE_PROGRAM, LifeSigns, SILENT_SECONDS } from './life-signs.js';

describe(LifeSigns.name, () => {
  let path: string;
  let signs: LifeSigns;
  /** Runs the check script as keepalived does. Returns true if the script finds the agent alive. */
  const ask = async (): Promise<boolean> => {
    await writeFile(join(path, 'life.sh'), LIFE_PROGRAM);
    return promisify(execFile)('/bin/sh', [join(path, 'life.sh'), path]).then(
      () => true,
      () => false,
    );
  };

  beforeEach(async () => {
    path = await mkdtemp(join(tmpdir(), 'directorate-signs-'));
    signs = new LifeSigns(path);
  });
  afterEach(() => rm(path, { recursive: true }));

  it('carries heartbeats between the agent and keepalived in both directions', async () => {
    expect(await signs.keepalivedAge()).toBeNull();
    expect(await ask()).toBe(false);
    await signs.live();
    expect(await ask()).toBe(true);
    expect(await signs.keepalivedAge()).toBeLessThan(60);
    await writeFile(signs.pathOf('agent'), '-100\n');
    expect(await ask()).toBe(false);
  });

  it('dates the heartbeat of a restarting agent ahead, which the script accepts', async () => {
    const earliest = Math.floor(uptime()) + 60 - SILENT_SECONDS;
    await signs.live(60);
    expect(Number(await readFile(signs.pathOf('agent'), 'utf8'))).toBeGreaterThanOrEqual(earliest);
    expect(await ask()).toBe(true);
  });

  it('handles several signals that are written at the same time', async () => {
    await Promise.all(Array.from({ length: 50 }, (_, number) => signs.lowerBy(number)));
    expect(await readFile(signs.pathOf('lower'), 'utf8')).toBe('-49\n');
  });
});
