import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { getPriority, tmpdir } from 'node:os';
import { expect, it, onTestFinished } from 'vitest';
import { lowerPriority, usualPriority } from './priority.js';

const lowered = `${Math.min(19, getPriority() + 10)}\n`;
const readNiceness = (prefix: string[]) => execFileSync('env', [...prefix, 'nice'], { encoding: 'utf8' });

it.each([
  { weight: 20, prefixFor: lowerPriority, niceness: lowered },
  { weight: 100, prefixFor: usualPriority, niceness: `${getPriority()}\n` },
])('moves a command into a group with the weight $weight', ({ weight, prefixFor, niceness }) => {
  const root = mkdtempSync(`${tmpdir()}/priority-`);
  onTestFinished(() => rmSync(root, { recursive: true }));
  expect(readNiceness(prefixFor(`${root}/group`))).toBe(niceness);
  const files = ['cpu.weight', 'cgroup.procs'].map((name) => readFileSync(`${root}/group/${name}`, 'utf8'));
  expect(files).toEqual([`${weight}\n`, '0\n']);
});

it('runs the command on a host where the group cannot be created', () => {
  expect(readNiceness(lowerPriority('/dev/null/group'))).toBe(lowered);
});
