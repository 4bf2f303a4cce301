import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ManagerConfig } from '#libs/config';
import { messageOf } from '#libs/errors';
import { ownerOf } from '#libs/installation';
import { readKnownCredentials, writeBackupCredentials } from '../../backups/model/backup-destination.entity.js';
import { withDatabase } from '../../installation/database.js';
import { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import { renewCredentials } from '../repository/renew-credentials.js';

type Query = <Rows>(statement: string, values?: unknown[]) => Promise<Rows>;

const RENEWED =
  'The credentials of the backups were replaced after this backup. The manager has the present ones again.';
const ADVICE = [
  'If the credentials of the backups were replaced after this backup, as they are when a node is removed, all backups will fail.',
  'In that case, make the destination reachable from this host and repeat the restore. If its place or its S3 key has changed,',
  "restore the manager's newest backup first, and then this one, which keeps the newer credentials.",
];

/**
 * A restored database has the credentials of the backups as they were at its time. This replaces them with those that
 * open the destination now. A failure is only a warning, because the cluster runs without its backups.
 */
export async function renewRestoredCredentials(config: ManagerConfig, print: (text: string) => void): Promise<void> {
  const [owner, cipher] = [await ownerOf(config.stateDir), new SecretCipher(config)];
  const withQuery = <T>(work: (tx: { query: Query }) => Promise<T>): Promise<T> =>
    withDatabase(config, owner, (client) =>
      work({ query: async <Rows>(sql: string, values?: unknown[]) => (await client.query(sql, values)).rows as Rows }),
    );
  const directory = await mkdtemp(join(tmpdir(), 'directorate-restore-'));
  try {
    const restored = await withQuery((tx) => readKnownCredentials(tx, cipher));
    if (restored === null) return;
    print('\nChecking the credentials of the backup destination.');
    const renewed = await renewCredentials(restored, directory);
    // A former password opens a disk that missed a change. The manager must not return to it, because a removed node knows it.
    if ([restored.password, ...(restored.formerPasswords ?? [])].includes(renewed.password)) return;
    await withQuery((tx) => writeBackupCredentials(tx, cipher, renewed));
    print(RENEWED);
  } catch (error) {
    print([`Warning: the backup destination cannot be opened. ${messageOf(error)}`, ...ADVICE].join('\n'));
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}
