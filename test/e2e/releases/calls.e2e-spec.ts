import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { programPath, RELEASES, LAST_RELEASE } from './release.js';

const USAGE_ERROR = 2;
const CALLS = readFileSync(join(RELEASES, LAST_RELEASE, 'calls.txt'), 'utf8')
  .trim()
  .split('\n');

/** Node's permission model keeps the program from writing files and from starting other programs. */
const READ_ONLY = [
  process.allowedNodeEnvironmentFlags.has('--permission') ? '--permission' : '--experimental-permission',
  '--allow-fs-read=*',
  // The manager loads argon2 before it reads its arguments.
  '--allow-addons',
];

/** The exit status of a call. Its settings are invalid, so a command that is understood fails with 1 before it does anything. */
function statusOf(call: string): Promise<unknown> {
  const [program = '', ...args] = call.split(' ');
  const env = {
    DIRECTORATE_LOG_LEVEL: 'invalid',
    DATABASE_URL: 'invalid',
    REDIS_URL: 'invalid',
    DIRECTORATE_AGENT_DIR: 'invalid',
  };
  return new Promise((resolve) => {
    const argv = [...READ_ONLY, programPath(program.replace('directorate-', '')), ...args];
    execFile(process.execPath, argv, { env, timeout: 120_000 }, (error) => resolve(error === null ? 0 : error.code));
  });
}

describe('the commands and flags of directorate-manager and directorate-agent', () => {
  it.each(CALLS)('still include: %s', async (call) => {
    expect([0, 1]).toContain(await statusOf(call));
  });

  it.each([
    'directorate-manager unknown',
    'directorate-manager setup --unknown',
    'directorate-manager backup --scheduled --unknown',
    'directorate-agent unknown',
    'directorate-agent leave --unknown',
  ])('can be distinguished from invalid ones by the exit status: %s', async (call) => {
    expect(await statusOf(call)).toBe(USAGE_ERROR);
  });
});
