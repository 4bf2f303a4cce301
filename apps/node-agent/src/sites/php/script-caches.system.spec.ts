import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import type { ServedSite } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { type CommandRunner, SpawnRunner } from '#libs/host';
import { ScriptCaches, type ScriptCachesOptions } from './script-caches.js';

describe.skipIf(process.getuid?.() !== 0)(ScriptCaches.name, () => {
  let directory: string;
  let warnings: unknown[];

  const countFiles = (): Record<string, number> =>
    Object.fromEntries(
      readdirSync(directory).map((user) => [user, readdirSync(`${directory}/${user}/key/fpm`).length]),
    );

  /** Gives each site this many empty files, and trims the caches. */
  const trim = (counts: Record<string, number>, options: Partial<ScriptCachesOptions> = {}): Promise<void> => {
    for (const [user, count] of Object.entries(counts)) {
      mkdirSync(`${directory}/${user}/key/fpm`, { recursive: true });
      for (let index = 0; index < count; index++) writeFileSync(`${directory}/${user}/key/fpm/${index}`, '');
    }
    return new ScriptCaches({
      port: {
        killAllOf: () => Promise.resolve(),
        processesOf: () => Promise.resolve([]),
        readLog: () => Promise.resolve({ text: '', size: 0 }),
      },
      commands: new SpawnRunner(),
      directory,
      logDirectory: directory,
      log: { warn: (_message, fields) => void warnings.push(fields?.['site']) },
      ...options,
    }).trim(Object.keys(counts).map((user, uid) => ({ user, uid }) as ServedSite));
  };

  const timingOut = (user: string, ...programs: string[]): CommandRunner => ({
    run: (command) =>
      programs.includes(command.program) && command.args.some((arg) => arg.startsWith(`${directory}/${user}`))
        ? Promise.reject(new DomainError('command-timeout', `${command.program} took too long`))
        : new SpawnRunner().run(command),
  });

  beforeEach(() => {
    [directory, warnings] = [mkdtempSync(join(tmpdir(), 'directorate-script-caches-')), []];
    execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=10M,nr_inodes=1000', 'caches', directory]);
    return () => {
      execFileSync('umount', [directory]);
      rmSync(directory, { recursive: true });
    };
  });

  it('empties a cache that has too many files', async () => {
    await trim({ blog: 30, shop: 5 }, { siteFiles: 20 });
    expect(countFiles()).toEqual({ blog: 0, shop: 5 });
  });

  it('empties caches until all together have no more than a tenth of the inodes', async () => {
    await trim({ blog: 60, shop: 60 });
    expect(Object.values(countFiles()).sort()).toEqual([0, 60]);
  });

  it('ignores the inodes of a file system that has no fixed number of them', async () => {
    execFileSync('umount', [directory]);
    execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=10M,nr_inodes=0', 'caches', directory]);
    await trim({ blog: 60, shop: 60 });
    expect(countFiles()).toEqual({ blog: 60, shop: 60 });
  });

  it('empties a cache that is too large to measure', async () => {
    await trim({ blog: 5, shop: 5 }, { commands: timingOut('blog', 'du') });
    expect([countFiles(), warnings]).toEqual([{ blog: 0, shop: 5 }, ['blog']]);
  });

  it.each(['blog', 'shop'])('goes on with the other sites if the cache of %s cannot be emptied', async (user) => {
    await trim({ blog: 120, shop: 120 }, { commands: timingOut(user, 'find') });
    expect([countFiles(), warnings]).toEqual([{ blog: 0, shop: 0, [user]: 120 }, [user]]);
  });
});
