import { rm } from 'node:fs/promises';
import { expect, it, onTestFinished } from 'vitest';
import { systemClock as clock } from '../shared/clock.js';
import { Log } from '../shared/log.js';
import { BackupRig } from '../testing/backup-rig.js';
import { composeBackups, findDestination } from './compose-backups.js';
import { DatabaseBackups } from './database-backups.js';
import { runBackups } from './run-backups.js';
import { StoreBackups } from './store-backups.js';

const ignore = (): null => null;

it(
  'makes a new backup after the running one, and fails for all that it did not back up',
  { timeout: 600_000 },
  async () => {
    const rig = await BackupRig.create();
    onTestFinished(() => rig.remove());
    await rig.addSite('shop');
    const log = new Log('error', ignore, () => new Date());
    const context = { folder: rig.state, document: ignore, clock, log, onChange: ignore, onPassword: ignore };
    const options = composeBackups(findDestination(rig.config, null)!, context);
    const storeBackups = new StoreBackups({ ...options, stores: () => [rig.store], rootOf: () => rig.root });
    const databaseBackups = new DatabaseBackups({ ...options, services: () => [], databasesDir: rig.base });
    const run = (...subjects: { id: string; name: string }[]) =>
      runBackups(
        { storeBackups, databaseBackups, clock },
        { requestedAt: clock.now().toISOString(), subjects },
        { commandId: 'command', origin: {}, progress: ignore },
      );

    await Promise.all([storeBackups.make(rig.store), run(rig.store)]);
    const [first, second] = JSON.parse(await rig.restic('snapshots', '--json')) as { id: string; parent?: string }[];
    expect(second).toMatchObject({ parent: first?.id });

    await rm(rig.repository, { recursive: true });
    await expect(run({ id: 'other', name: 'archive' }, rig.store)).rejects.toThrow(
      /main failed: .* is missing.*does not serve archive/,
    );
  },
);
