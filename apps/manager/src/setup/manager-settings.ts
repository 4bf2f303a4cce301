import { mkdir } from 'node:fs/promises';
import { type ManagerConfig, readManagerConfig, withPairDatabase } from '#libs/config';
import { changeSettings, type Owner, readIfThere, writeWhole } from '#libs/installation';
import { readableFor, settingsFileOf, type Site } from '../installation/site.js';
import { LocalPostgres } from './local-postgres.js';
import type { PrintLine } from './print-line.js';

interface Given {
  readonly owner: Owner;
  /** The URL to use if the admin has not specified a Redis. */
  readonly ownRedis: string;
}

/** Fills in the missing settings, and creates a local database if none is specified. */
export async function completeSettings(
  site: Site,
  settings: Map<string, string>,
  { owner, ownRedis }: Given,
  print: PrintLine,
): Promise<ManagerConfig> {
  if (!settings.has('DATABASE_URL')) {
    const { url, made } = await new LocalPostgres(site).prepare(owner.name);
    settings.set('DATABASE_URL', url);
    print(
      `PostgreSQL    ${made.length === 0 ? 'the role and the database already exist' : `created: ${made.join(', ')}`}`,
    );
  }
  if (!settings.has('REDIS_URL')) settings.set('REDIS_URL', ownRedis);
  if (site.stateDir !== '/var/lib/directorate') settings.set('DIRECTORATE_STATE_DIR', site.stateDir);
  return withPairDatabase(readManagerConfig(Object.fromEntries(settings)));
}

export async function writeSettings(
  site: Site,
  settings: ReadonlyMap<string, string>,
  owner: Owner,
  print: PrintLine,
): Promise<void> {
  await mkdir(site.settingsDir, { recursive: true });
  const file = settingsFileOf(site);
  const former = await readIfThere(file);
  const text = changeSettings(
    former ?? '# Settings of the manager; the page "Configuration" of the manual lists them all.\n',
    Object.fromEntries(settings),
  );
  const isChanged = text !== former;
  if (isChanged) await writeWhole(file, text, readableFor(owner));
  print(`Settings      ${file}: ${former === null ? 'written' : isChanged ? 'changed' : 'unchanged'}`);
}
