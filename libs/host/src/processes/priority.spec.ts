import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { getPriority, tmpdir } from 'node:os';
import { expect, it, onTestFinished } from 'vitest';
import { lowerPriority } from './priority.js';

const lowered = `${Math.min(19, getPriority() + 10)}\n`;
const readNiceness = (group: string) => execFileSync('env', [...lowerPriority(group), 'nice'], { encoding: 'utf8' });

it('moves a command into a group with a low weight', () => {
  const root = mkdtempSync(`${tmpdir()}/priority-`);
  onTestFinished(() => rmSync(root, { recursive: true }));
  expect(readNiceness(`${root}/group`)).toBe(lowered);
  const files = ['cpu.weight', 'cgroup.procs'].map((name) => readFileSync(`${root}/group/${name}`, 'utf8'));
  expect(files).toEqual(['20\n', '0\n']);
});

it('runs the command on a host where the group cannot be created', () => {
  expect(readNiceness('/dev/null/group')).toBe(lowered);
});
