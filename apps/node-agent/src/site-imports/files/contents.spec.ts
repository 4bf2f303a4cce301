import { describe, expect, it } from 'vitest';
import { Contents } from './contents.js';

const backup = new Contents();
for (const [path, bytes] of [
  ['./b/', 0],
  ['./b/version', 1],
  ['./b/mysql/shop.sql', 500],
  ['./b/home/mail/inbox/1', 20],
  ['./b/home/mail/inbox/2', 30],
  ['./b/home/html/index.php', 7],
  ['./b/home/html/a/b/c/d/e/f/g/h/i', 8],
] as const) backup.see(path, bytes); // prettier-ignore

describe(Contents.name, () => {
  it('counts the files and bytes in a directory at any depth', () => {
    expect(backup.within('b/home/html')).toEqual({ files: 2, bytes: 15 });
    expect(backup.within('')).toEqual({ files: 6, bytes: 566 });
    expect(backup.within('b/home/ht')).toEqual({ files: 0, bytes: 0 });
  });

  it('lists the skipped entries where they branch off from the path to the web root', () => {
    expect(backup.besides('b/home/html')).toEqual([
      { path: 'b/mysql', files: 1, bytes: 500 },
      { path: 'b/home/mail', files: 2, bytes: 50 },
      { path: 'b/*', files: 1, bytes: 1 },
    ]);
    expect(backup.besides('')).toEqual([]);
  });
});

describe('the contents of a huge source', () => {
  const long = 'x'.repeat(4000);

  it('count deep directories with their ancestor', () => {
    const contents = new Contents();
    for (let n = 0; n < 10_000; n++) contents.see(`b/home/html/var/cache/pages/${n}${long}/a`, 1);
    expect(contents.within('b/home/html')).toEqual({ files: 10_000, bytes: 10_000 });
  });

  it("are refused before their names fill the agent's memory", () => {
    const contents = new Contents();
    expect(() => {
      for (let n = 0; n < 10_000; n++) contents.see(`${n}${long}/a`, 1);
    }).toThrow('too many directories');
  });
});
