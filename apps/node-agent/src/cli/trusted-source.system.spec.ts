import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chmod, mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { importSite } from '../site-imports/files/import-site.js';
import { withTrustedSource } from './trusted-source.js';

const site = { user: 'own', uid: 30_077, domains: ['own.example'] };
const UIDS = { own: site.uid, other: 30_078 };

describe.runIf(process.getuid?.() === 0)(withTrustedSource.name, { timeout: 120_000 }, () => {
  let www: string;
  let usedPath: string;

  const importFrom = async (path: string): Promise<string> => {
    await withTrustedSource(join(www, path), new Set(Object.values(UIDS)), (source) => {
      usedPath = source;
      return importSite({ site, source, www, now: new Date() });
    });
    return readFile(join(www, 'own/html/index.html'), 'utf8');
  };

  beforeEach(async () => {
    www = await mkdtemp(join(tmpdir(), 'directorate-trusted-'));
    await chmod(www, 0o755);
    for (const [user, uid] of Object.entries(UIDS)) {
      const home = join(www, user);
      await mkdir(join(home, 'upload'), { recursive: true });
      await writeFile(join(home, 'upload/index.html'), user);
      execFileSync('tar', ['-c', '-z', '-f', join(home, 'upload.tar.gz'), '-C', join(home, 'upload'), '.']);
      execFileSync('chown', ['-R', `${uid}:${uid}`, home]);
      await chmod(home, 0o710);
    }
  });
  afterEach(() => rm(www, { recursive: true }));

  it.each(['upload', 'upload.tar.gz'])('imports %s from the directory of any site', async (name) => {
    expect([await importFrom(`own/${name}`), await importFrom(`other/${name}`)]).toEqual(['own', 'other']);
    expect(existsSync(usedPath)).toBe(false);
  });

  it.each([
    ['../other/upload.tar.gz', 'own/link'],
    ['../other/upload', 'own/link'],
    ['../other', 'own/link/upload'],
  ])("does not follow a site's link to %s", async (target, path) => {
    await symlink(target, join(www, 'own/link'));
    await expect(importFrom(path)).rejects.toThrow(/Permission denied/);
    expect(existsSync(join(www, 'own/html'))).toBe(false);
  });

  it("looks behind root's own links", async () => {
    await symlink('../other/upload', join(www, 'own/link'));
    await symlink('own/link', join(www, 'shortcut'));
    await expect(importFrom('shortcut')).rejects.toThrow(/Permission denied/);
  });

  it('reads a source directly if no site can reach it, whoever owns it', async () => {
    await mkdir(join(www, 'private'), { mode: 0o700 });
    execFileSync('cp', ['-a', join(www, 'other/upload'), join(www, 'private')]);
    expect([await importFrom('private/upload'), usedPath]).toEqual(['other', join(www, 'private/upload')]);
  });
});
