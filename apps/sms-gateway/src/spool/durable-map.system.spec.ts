import { execFileSync } from 'node:child_process';
import { mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { DurableMap } from './durable-map.js';

let directory: string;
let path: string;

beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'dtest-spool-'));
  path = join(directory, 'map');
  execFileSync('/usr/bin/mount', ['-t', 'tmpfs', '-o', 'size=16m', 'small', directory]);
  return async () => {
    execFileSync('/usr/bin/umount', ['-l', directory]);
    await rm(directory, { recursive: true });
  };
});

/** Opens the map, changes it, and returns what the next process finds. */
async function change(work: (map: DurableMap<string>) => Promise<unknown>) {
  const [map, next] = [new DurableMap<string>(() => undefined), new DurableMap<string>(() => undefined)];
  await map.open(path);
  await work(map).finally(() => map.close());
  await next.open(path);
  await next.close();
  return Object.fromEntries(next.entries());
}

describe(DurableMap.name, () => {
  it('keeps what was confirmed, wherever a power cut ends the next write', async () => {
    await change((map) => map.put('first', 'ä\n😀'));
    const { size } = await stat(path);
    await change((map) => map.put('second', 'ö\n😀'));
    const whole = await readFile(path);
    for (let end = size; end < whole.length; end += 1) {
      await writeFile(path, Buffer.concat([whole.subarray(0, end), Buffer.alloc(end % 3)]));
      expect(await change((map) => map.put('third', 'x'))).toEqual({ first: 'ä\n😀', third: 'x' });
    }
  });

  it('writes far more than the disk holds, and leaves an empty file', async () => {
    const entries = await change(async (map) => {
      await map.put('kept', 'x');
      for (let round = 0; round < 50; round += 1) await map.put('big', 'y'.repeat(1_000_000));
      await map.force('big', null);
    });
    expect(entries).toEqual({ kept: 'x' });
    await change((map) => map.force('kept', null));
    expect((await stat(path)).size).toBe(0);
  });

  it('refuses an entry on a full disk, and works again afterwards', async () => {
    const filler = join(directory, 'filler');
    const entries = await change(async (map) => {
      await map.put('before', 'x');
      await expect(writeFile(filler, Buffer.alloc(17 * 1024 ** 2))).rejects.toThrow('ENOSPC');
      await expect(map.put('refused', 'y'.repeat(100_000))).rejects.toThrow('ENOSPC');
      expect(map.size).toBe(1);
      await rm(filler);
      await map.put('after', 'z');
    });
    expect(entries).toEqual({ before: 'x', after: 'z' });
  });
});
