import { chown, mkdir, mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { asSiteUser, replacePages, type RunAsSite } from './site-user.js';

const UID = 30_081;
const run = asSiteUser(UID);
let home: string;

describe.runIf(process.getuid?.() === 0)(replacePages.name, () => {
  beforeEach(async () => {
    home = await mkdtemp(`${tmpdir()}/pages-`);
    for (const path of ['html/old', 'fresh/new']) await mkdir(`${home}/${path}`, { recursive: true });
    await chown(home, UID, UID);
  });
  afterEach(() => rm(home, { recursive: true }));

  it('leaves the site with pages if the agent dies after the first program', async () => {
    let isDead = false;
    const dying: RunAsSite = async (...args) => {
      if (isDead) throw new Error('The agent is dead');
      isDead = true;
      await run(...args);
    };
    await replacePages(dying, home, `${home}/fresh`, `${home}/former`).catch(() => undefined);
    expect(await readdir(`${home}/html`)).toHaveLength(1);
  });

  it('puts the pages back if the new ones cannot be moved', async () => {
    await expect(replacePages(run, home, `${home}/missing`, `${home}/former`)).rejects.toThrow('No such file');
    expect(await readdir(`${home}/html`)).toEqual(['old']);
  });
});
