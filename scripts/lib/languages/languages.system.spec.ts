import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { PROJECT } from '../project.mjs';

/** Runs a check in a checkout that has only the scripts and these files. */
function check(files: Record<string, string>, script = 'check-languages.ts'): { status: unknown; output: string } {
  const clone = mkdtempSync(join(tmpdir(), 'dtest-languages-'));
  onTestFinished(() => rmSync(clone, { recursive: true }));
  for (const name of ['scripts', 'package.json']) cpSync(join(PROJECT, name), join(clone, name), { recursive: true });
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(clone, file)), { recursive: true });
    writeFileSync(join(clone, file), text);
  }
  const { status, stdout, stderr } = spawnSync(process.execPath, [join(clone, 'scripts', script)], {
    encoding: 'utf8',
  });
  return { status, output: stdout + stderr };
}

it('accepts good programs without running them, and ignores installed and generated files', () => {
  const files = {
    'apps/rule.lua': 'return rspamd_config:get_all_opt("directorate")\n',
    'apps/page.php': '<?php exit(1);\n',
    'apps/peer.py': 'import sys\nsys.exit(1)\n',
    'apps/embedded.sh': 'echo "$1"\nexit 1\n',
    'apps/arrays': '#!/usr/bin/env bash\nall=(a b)\necho "${all[0]}"\n',
    'apps/for-bash.sh': '# shellcheck shell=bash\n[[ -e "$1" ]]\n',
    'apps/main.ts': '#!/usr/bin/env node\n',
    'dist/bad.sh': 'rm $1\n',
    'node_modules/bad.php': '<?php (',
  };
  expect(check(files)).toEqual({ status: 0, output: '' });
});

it.each([
  ['apps/typo.lua', 'local count = 1\nreturn count + cuont\n', "undefined variable 'cuont'"],
  ['apps/only-5.1.lua', 'return unpack({})\n', "undefined variable 'unpack'"],
  ['apps/syntax.php', '<?php echo "a" "b";\n', 'Parse error'],
  ['apps/deprecated.php', '<?php function f($a = 1, $b) {}\n', 'Deprecated'],
  ['apps/typo.py', 'print(cuont)\n', "undefined name 'cuont'"],
  ['apps/unquoted.sh', 'rm $1\n', 'SC2086'],
  ['apps/bashism.sh', '[[ -e "$1" ]]\n', 'SC3010'],
  ['packaging/new/DEBIAN/postinst', '#!/bin/sh -e\nrm $1\n', 'SC2086'],
  ['.new-directory/run', '#!/usr/bin/env -S python3 -u\nimport os\n', 'imported but unused'],
  ['packaging/new/usr/bin/tool', '#!/usr/bin/ruby3.1\n', 'No static check exists for "ruby"'],
])('refuses %s', (file, text, finding) => {
  const { status, output } = check({ [file]: text });
  expect(output).toContain(file);
  expect(output).toContain(finding);
  expect(status).toBe(1);
});

it('leaves a Perl program without an extension to the check of Perl, which refuses a bad one', () => {
  const files = { 'packaging/tool': '#!/usr/bin/perl\nuse strict;\nuse warnings;\nprint $typo;\n' };
  expect(check(files).status).toBe(0);
  expect(check(files, 'check-perl.mjs')).toEqual({ status: 1, output: expect.stringContaining('$typo') as string });
});
