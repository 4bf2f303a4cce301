import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { PROJECT } from './project.mjs';

let clone;

beforeAll(() => {
  clone = mkdtempSync(join(tmpdir(), 'dtest-clone-'));
  for (const name of ['scripts', 'packaging', 'package.json']) {
    cpSync(join(PROJECT, name), join(clone, name), { recursive: true, verbatimSymlinks: true });
  }
  // Use a fake npm that fails, so that each script ends before it spends minutes on a real installation and build.
  mkdirSync(join(clone, 'bin'));
  const npm = '#!/bin/sh\necho "npm $1, packing: [$npm_package_resolved], dry run: [$npm_config_dry_run]"\nexit 1\n';
  writeFileSync(join(clone, 'bin/npm'), npm, { mode: 0o755 });
  symlinkSync(process.execPath, join(clone, 'bin/node'));
});
afterAll(() => rmSync(clone, { recursive: true }));

it.each(['pack', 'build', 'package', 'api-document'])(
  '%s begins by installing the dependencies in a fresh clone, and explains when that fails',
  (script) => {
    const env = {
      PATH: `${join(clone, 'bin')}:/usr/bin:/bin`,
      npm_package_resolved: clone,
      npm_config_dry_run: 'true',
    };
    const { status, stderr } = spawnSync(process.execPath, [`scripts/${script}.mjs`], { cwd: clone, env });
    expect(String(stderr)).toMatch(
      /npm could not install the dependencies .*\nnpm install, packing: \[\], dry run: \[\]\n$/,
    );
    expect(status).toBe(1);
  },
);
