import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { messageOf } from '#libs/errors';
import { mustRun } from '../../../lab/src/index.js';
import type { Clients } from '../clients/clients.js';
import { BACKUP_DIRECTORY, enableSftpBackups } from '../cluster/backup-server.js';
import { outside, RECOVERY_MS, until, type WholeCluster } from '../cluster/cluster.js';
import { SITE } from '../cluster/layout.js';

/** Prints the keys in the snapshot `$2` of the repository `$1`. Those in the URLs of a log do not count. */
const LIST_KEYS = String.raw`set -o pipefail; restic --no-lock --no-cache --repo "$1" dump "$2" / |
  { grep --text --only-matching --perl-regexp '(?<!key=)\bk[a-z0-9]+-(file|row)-\d+' || true; }`;

/** Backs the site up, and reads each confirmed backup at the destination, without the cluster's help. */
export class BackupCheck {
  readonly counts = { confirmed: 0, failed: 0 };

  private constructor(
    private readonly cluster: WholeCluster,
    private readonly clients: Clients,
    private readonly password: string,
  ) {}

  static async start(cluster: WholeCluster, clients: Clients): Promise<BackupCheck> {
    await enableSftpBackups(cluster);
    const kitFile = join(cluster.directory, `kit-${Date.now()}.json`);
    await cluster.cli(`backups kit ${kitFile}`);
    const { password } = JSON.parse(await readFile(kitFile, 'utf8')) as { password: string };
    return new BackupCheck(cluster, clients, password);
  }

  /** Returns the violations of a backup that a fault may interrupt. It may fail, but must not be incomplete. */
  async backUpDuringFault(): Promise<string[]> {
    const findViolations = await this.backUp().catch((error: unknown) => {
      this.counts.failed += 1;
      this.clients.log({ kind: 'backup', failure: messageOf(error) });
    });
    return (await findViolations?.()) ?? [];
  }

  /** Returns the violations of a backup that must succeed, whatever the interrupted ones have left behind. */
  async backUpAfterFaults(): Promise<string[]> {
    const findViolations = await until('a backup', () => this.backUp());
    return findViolations();
  }

  /** Throws unless the cluster confirms the backup. Returns the function that reads it. */
  private async backUp(): Promise<() => Promise<string[]>> {
    const wanted = [...this.clients.listAcknowledged('file'), ...this.clients.listAcknowledged('row')];
    const former = await listSnapshotFiles();
    await this.cluster.cli(`backups create ${SITE.name} --wait ${RECOVERY_MS / 1000}`);
    this.counts.confirmed += 1;
    return async () => {
      const saved = await this.readKeys((await listSnapshotFiles()).filter((file) => !former.includes(file)));
      const missing = wanted.filter((key) => !saved.has(key));
      if (missing.length === 0) return [];
      return [`A confirmed backup lacks ${missing.length} earlier writes: ${missing.slice(0, 5).join(', ')}`];
    };
  }

  private async readKeys(snapshotFiles: readonly string[]): Promise<Set<string>> {
    const options = { env: { RESTIC_PASSWORD: this.password }, timeoutMs: RECOVERY_MS };
    let keys = '';
    for (const [repository = '', , id = ''] of snapshotFiles.map((file) => file.split('/')))
      keys += await mustRun(
        outside,
        ['bash', '-c', LIST_KEYS, 'bash', join(BACKUP_DIRECTORY, repository), id],
        options,
      );
    return new Set(keys.split('\n'));
  }
}

/** Leaves out the repositories of the manager and the cluster, whose names begin with an underscore. */
const listSnapshotFiles = async (): Promise<string[]> =>
  (await readdir(BACKUP_DIRECTORY, { recursive: true })).filter((path) => /^[^_].*\/snapshots\/\w{64}$/.test(path));
