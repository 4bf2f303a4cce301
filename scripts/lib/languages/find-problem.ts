import { spawnSync } from 'node:child_process';
import type { Program } from './find-programs.ts';

interface Linter {
  /** The command, to which the file is appended. */
  readonly command: (program: Program) => readonly [string, ...string[]];
  /** What it prints for a good file. Any other output is a finding. */
  readonly praise?: RegExp;
}

const LINTERS: Readonly<Record<string, Linter>> = {
  // All Lua runs in rspamd, which Debian builds with LuaJIT or with plain Lua, depending on the architecture.
  lua: {
    command: () => [
      '/usr/bin/luacheck',
      '--no-config',
      '--formatter=plain',
      '--read-globals=rspamd_config',
      '--read-globals=rspamd_plugins',
      '--std=min',
    ],
  },
  // PHP exits with 0 after a warning or a deprecation.
  php: {
    command: () => ['/usr/bin/php', '-n', '-d', 'error_reporting=-1', '-d', 'display_errors=1', '-l'],
    praise: /^No syntax errors detected in .*\n/m,
  },
  python: { command: () => ['/usr/bin/pyflakes3'] },
  // A script that names no shell is run with /bin/sh.
  shell: {
    command: ({ file, namesInterpreter }) => [
      '/usr/bin/shellcheck',
      '--norc',
      '--format=gcc',
      ...(namesInterpreter || file.endsWith('.bash') ? [] : ['--shell=sh']),
    ],
  },
};

/** Returns what the linter of a program's language finds, or null. A language without a linter is a finding too. */
export function findProblem(program: Program, top: string): string | null {
  const { file, language } = program;
  const linter = LINTERS[language];
  if (linter === undefined) return `${file}: No static check exists for "${language}". Write it in TypeScript.`;
  const [path, ...args] = linter.command(program);
  const options = { cwd: top, encoding: 'utf8', env: { PATH: '/usr/bin:/bin', LC_ALL: 'C.UTF-8' } } as const;
  const { error, status, stdout, stderr } = spawnSync(path, [...args, file], options);
  if (error !== undefined) throw error;
  const findings = (stdout + stderr).replace(linter.praise ?? '', '').trim();
  if (findings !== '') return findings;
  return status === 0 ? null : `${file}: ${path} has failed without a message.`;
}
