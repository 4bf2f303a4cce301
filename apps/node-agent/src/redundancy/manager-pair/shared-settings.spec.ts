import { expect, it } from 'vitest';
import { readManagerConfig } from '#libs/config';
import { digestSharedSettings } from './shared-settings.js';

const STORES = { DATABASE_URL: 'postgres://localhost', REDIS_URL: 'redis://localhost' };

it('finds changed settings, but not a written default or a setting of the host', () => {
  const usual = digestSharedSettings(readManagerConfig(STORES));
  const other = digestSharedSettings(
    readManagerConfig({
      ...STORES,
      DIRECTORATE_STATE_DIR: '/srv/manager',
      DIRECTORATE_API_PORT: '7443',
      DIRECTORATE_SESSION_HOURS: '1',
      DIRECTORATE_BACKUP_COPY_TO: '/mnt/backups',
    }),
  );
  expect(other.filter(({ digest }, index) => digest !== usual[index]?.digest).map(({ name }) => name)).toEqual([
    'DIRECTORATE_SESSION_HOURS',
    'DIRECTORATE_BACKUP_COPY_TO',
  ]);
});
