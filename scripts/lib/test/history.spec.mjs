import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { listChangedFiles, readHistory } from './history.mjs';
import { LEDGER } from './ledger.mjs';

const git = (...args) =>
  execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.org', ...args], { encoding: 'utf8' });

function commit(repository, file) {
  writeFileSync(join(repository, file), 'one');
  git('-C', repository, 'add', file);
  git('-C', repository, 'commit', '--quiet', '--no-gpg-sign', '--message', file);
  return git('-C', repository, 'rev-parse', 'HEAD').slice(0, 8);
}

let origin;
let clone;

beforeEach(() => {
  const dir = mkdtempSync(join(tmpdir(), 'dtest-changes-'));
  [origin, clone] = [join(dir, 'origin'), join(dir, 'clone')];
  git('init', '--quiet', origin);
  return () => rmSync(dir, { recursive: true });
});

describe(listChangedFiles.name, () => {
  it('lists unpushed, uncommitted and untracked files, but no pushed files', () => {
    commit(origin, 'pushed');
    commit(origin, 'edited');
    git('clone', '--quiet', origin, clone);
    commit(clone, 'unpushed');
    writeFileSync(join(clone, 'edited'), 'two');
    writeFileSync(join(clone, 'new file ü'), 'one');

    expect(listChangedFiles(undefined, clone)).toEqual(['edited', 'unpushed', 'new file ü']);
    expect(listChangedFiles('HEAD', clone)).toEqual(['edited', 'new file ü']);
    expect(listChangedFiles(undefined, origin)).toEqual([]);
    expect(() => listChangedFiles('nowhere', clone)).toThrow('git cannot find the commit nowhere');
  });
});

describe(readHistory.name, () => {
  it('counts the commits since a result', () => {
    const [first, second] = [commit(origin, 'first'), commit(origin, 'second')];
    const { head, findAge, isCurrent } = readHistory(origin);

    expect(head).toBe(second);
    expect([first, `${first}-dirty`, second, '00000000'].map((one) => findAge(one)?.commits)).toEqual([
      1,
      1,
      0,
      undefined,
    ]);
    expect([first, second, `${second}-dirty`].map(isCurrent)).toEqual([false, true, false]);
  });

  it('credits no commit with uncommitted changes, other than those of the ledger', () => {
    const hash = commit(origin, 'file');
    mkdirSync(join(origin, 'test'));
    writeFileSync(join(origin, LEDGER), '{}');
    expect(readHistory(origin).head).toBe(hash);

    writeFileSync(join(origin, 'file'), 'two');
    const { head, isCurrent } = readHistory(origin);
    expect(head).toBe(`${hash}-dirty`);
    expect([hash, head].map(isCurrent)).toEqual([false, false]);
  });
});
