// @ts-check
/** What the runner reads from git. `npm test` uses none of this. */
import { spawnSync } from 'node:child_process';
import { PROJECT, Refusal } from '../project.mjs';
import { LEDGER } from './ledger.mjs';

const HASH_LENGTH = 8;
const DIRTY = '-dirty';

/** @type {(cwd: string, ...args: string[]) => import('node:child_process').SpawnSyncReturns<string>} */
const git = (cwd, ...args) => spawnSync('git', args, { cwd, encoding: 'utf8', maxBuffer: Infinity });

/**
 * The files that differ from `since`, or from where this branch left its upstream, whether committed or not.
 *
 * @param {string | undefined} since
 * @returns {string[]}
 */
export function listChangedFiles(since, cwd = PROJECT) {
  const bases = since === undefined ? ['@{upstream}', 'origin/HEAD', 'HEAD'] : [since];
  const base = bases.map((name) => git(cwd, 'merge-base', 'HEAD', name)).find(({ status }) => status === 0);
  if (base === undefined) throw new Refusal(`git cannot find the commit ${since ?? 'HEAD'} in ${cwd}.`);
  const changed = git(cwd, 'diff', '--name-only', '--no-renames', '-z', base.stdout.trim());
  const untracked = git(cwd, 'ls-files', '--others', '--exclude-standard', '-z');
  return `${changed.stdout}${untracked.stdout}`.split('\0').filter((path) => path !== '' && path !== LEDGER);
}

/**
 * @typedef {object} History
 * @property {string} head The commit that is checked out, with `-dirty` if the files differ from it.
 * @property {(commit: string) => boolean} isCurrent Whether a result of this commit is one of today's files.
 * @property {(commit: string) => Age | undefined} findAge Undefined for a commit that is not in this branch.
 */

/** @typedef {{ commits: number, committedAtMs: number }} Age */

/** @returns {History} */
export function readHistory(cwd = PROJECT) {
  const isDirty = listChangedFiles('HEAD', cwd).length > 0;
  const lines = git(cwd, 'log', '--format=%H %ct').stdout.trim().split('\n');
  const ages = new Map(
    lines.map((line, commits) => [
      line.slice(0, HASH_LENGTH),
      { commits, committedAtMs: Number(line.split(' ')[1]) * 1000 },
    ]),
  );
  const [hash] = ages.keys();
  return {
    head: `${hash}${isDirty ? DIRTY : ''}`,
    isCurrent: (commit) => !isDirty && commit === hash,
    findAge: (commit) => ages.get(commit.replace(DIRTY, '')),
  };
}
