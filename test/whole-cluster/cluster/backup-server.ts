/** An SFTP server outside the cluster, for its backups. */
import { appendFile, mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { SWITCH_ADDRESS } from '../../../lab/src/install/machine.js';
import { startSftpServer } from '../../shared/servers/sftp-server.js';
import { CLUSTER_DIRECTORY, until, type WholeCluster } from './cluster.js';

const HOME = join(CLUSTER_DIRECTORY, 'backup-server');
export const BACKUP_DIRECTORY = join(HOME, 'backups');
const BACKUP_PLACE = `sftp://root@${SWITCH_ADDRESS}${BACKUP_DIRECTORY}`;

let started: Promise<unknown> | undefined;

/** Lets this key log in. The first call starts the server. */
async function admitToBackupServer(publicKey: string): Promise<void> {
  await mkdir(BACKUP_DIRECTORY, { recursive: true });
  await (started ??= startSftpServer(HOME, '', [`ListenAddress ${SWITCH_ADDRESS}:22`, 'ForceCommand internal-sftp']));
  await appendFile(join(HOME, 'authorized'), `${publicKey.trim()}\n`);
}

/** The server has a new host key in each run, also if the run resumes earlier disks. */
export async function enableSftpBackups(cluster: WholeCluster): Promise<void> {
  await admitToBackupServer(await cluster.cli('backups ssh-key'));
  await until('backups to be enabled', () =>
    cluster.cli(`backups enable ${BACKUP_PLACE} --accept-new-host-key --wait`),
  );
}
