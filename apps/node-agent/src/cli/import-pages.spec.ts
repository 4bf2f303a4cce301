import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ulid } from 'ulid';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { readAgentConfig } from '#libs/config';
import { systemClock } from '../shared/clock.js';
import { Log } from '../shared/log.js';
import { documentOf } from '../testing/machine-rig.js';
import { importPages } from './import-pages.js';

let folder: string;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'directorate-import-pages-'));
  const site = { id: ulid(), user: 'shop', uid: 30_079, store: 's1', domains: ['shop.example'], php: false, tls: null };
  const document = documentOf(1, { sections: { sites: { served: [{ ...site, state: 'suspended' }] } } });
  await writeFile(join(folder, 'machine-state.json'), JSON.stringify(document));
});
afterAll(() => rm(folder, { recursive: true }));

it.each([
  [[], 'Specify the site and the source to import from.'],
  [['shop'], 'Specify the site and the source to import from.'],
  [['other.example', '/tmp'], 'This node does not serve a site other.example.'],
  [['Shop.Example', '/tmp'], 'The site Shop.Example is suspended, so nothing can be imported into it now.'],
])('imports nothing with the arguments %j', async (words, said) => {
  const config = readAgentConfig({ DIRECTORATE_AGENT_DIR: folder });
  const log = new Log('error', () => undefined, () => new Date()); // prettier-ignore
  await expect(importPages(config, systemClock, log, { words, from: undefined })).rejects.toThrow(said);
});

it('lists the encodings that it knows', async () => {
  const config = readAgentConfig({ DIRECTORATE_AGENT_DIR: folder });
  const log = new Log('error', () => undefined, () => new Date()); // prettier-ignore
  const asked = { words: ['shop', '/tmp'], from: undefined, encoding: 'latin' };
  await expect(importPages(config, systemClock, log, asked)).rejects.toThrow('--encoding must be one of cp437, cp850');
});
