import { chmod, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { readAgentConfig, type AgentConfig } from '#libs/config';
import type { BackupDestinationSection, KeptStore, StoreDirectory } from '#libs/contracts';
import { SpawnRunner, type CommandResult } from '#libs/host';
import { backUpNode, restoreFiles, type AskedRestore, type BackupContext } from '../cli/store-backups.js';
import { DocumentStore } from '../machine-state/document.store.js';
import { systemClock } from '../shared/clock.js';
import { Log } from '../shared/log.js';
import { StateDirectory } from '../shared/state-directory.js';
import { composeBackups, findDestination } from '../backups/compose-backups.js';
import type { BackupConsent, BackupOptions } from '../backups/nightly-backups.js';
import { documentOf } from './machine-rig.js';

export const run = (program: string, args: readonly string[]): Promise<CommandResult> =>
  new SpawnRunner().run({ program, args, timeoutMs: 120_000 });
export const MIB = 1024 ** 2;
const quiet = new Log('error', () => undefined, () => new Date()); // prettier-ignore

/**
 * A node with the store `main` and a backup disk, driven by the admin's commands, with the installed restic. Needs root.
 */
export class BackupRig {
  readonly root: string;
  readonly disk: string;
  readonly repository: string;
  readonly passwordFile: string;
  config: AgentConfig;
  readonly state: StateDirectory;
  private readonly folders: StoreDirectory[] = [];

  private constructor(readonly base: string) {
    this.root = join(base, 'stores/main');
    this.disk = join(base, 'disk');
    this.repository = join(this.disk, 'main');
    this.passwordFile = join(base, 'password');
    this.state = new StateDirectory(join(base, 'state'));
    this.config = readAgentConfig({
      DIRECTORATE_AGENT_DIR: this.state.path,
      DIRECTORATE_AGENT_BACKUP_TO: this.disk,
      DIRECTORATE_AGENT_BACKUP_PASSWORD_FILE: this.passwordFile,
      DIRECTORATE_AGENT_BACKUP_DAYS: '2',
    });
  }

  static async create(): Promise<BackupRig> {
    const rig = new BackupRig(await mkdtemp(join(tmpdir(), 'directorate-backups-')));
    await chmod(rig.base, 0o755);
    await mkdir(rig.disk);
    await mkdir(rig.root, { recursive: true });
    await rig.state.prepare();
    return rig;
  }

  get store(): KeptStore {
    const backing = { kind: 'image', sizeBytes: 512 * MIB } as const;
    return { id: '01K0C0NTRACT0F8T0RAGE00000', name: 'main', fsid: 1, backing, clients: [], folders: this.folders };
  }

  private get context(): BackupContext {
    return { config: this.config, clock: systemClock, log: quiet, rootOf: (store) => join(this.base, 'stores', store) };
  }

  /** Creates a site whose `html/index.html` contains its name. */
  async addSite(name: string, quotaBytes = 0): Promise<void> {
    this.folders.push({ name, uid: 30_080 + this.folders.length, quotaBytes, quotaFiles: 0, state: 'present' });
    await this.saveDocument();
    await this.write(name, 'html/index.html', name);
  }

  async saveDocument(stores = [this.store]): Promise<void> {
    await new DocumentStore(this.state, quiet).accept(documentOf(1, { sections: { stores } }));
  }

  /** Replaces the node's own destination with the cluster's. */
  async useClusterDestination(backupDestination: BackupDestinationSection): Promise<void> {
    this.config = { ...this.config, backup: { ...this.config.backup, to: null } };
    const sections = { stores: [this.store], backupDestination };
    await new DocumentStore(this.state, quiet).accept(documentOf(1, { sections }));
  }

  async write(site: string, path: string, content: string | Buffer): Promise<void> {
    const file = join(this.root, site, path);
    const uid = this.folders.find(({ name }) => name === site)?.uid;
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, content);
    await run('chown', ['-R', '-h', `${uid}:${uid}`, join(this.root, site)]);
  }

  read(site: string, path: string): Promise<string> {
    return readFile(join(this.root, site, path), 'utf8');
  }

  backUp(asked: Partial<BackupConsent> = {}): Promise<string> {
    return backUpNode(this.context, { newRepository: false, resume: false, ...asked });
  }

  restore(asked: Partial<AskedRestore>): Promise<string> {
    return restoreFiles(this.context, {
      site: undefined,
      day: undefined,
      replaces: true,
      all: false,
      ...asked,
    });
  }

  /** What the running agent's backups are made of. */
  composeOptions(clock = systemClock): BackupOptions {
    const destination = findDestination(this.config, null);
    if (destination === null) throw new Error('The rig has no backup destination');
    const ignore = (): void => undefined;
    return composeBackups(destination, {
      folder: this.state,
      document: () => null,
      clock,
      log: quiet,
      onChange: ignore,
      onPassword: ignore,
    });
  }

  /** Runs restic as an admin would by hand. */
  async restic(...args: string[]): Promise<string> {
    return (await run('restic', ['--no-cache', '-r', this.repository, '-p', this.passwordFile, ...args])).stdout;
  }

  async remove(): Promise<void> {
    await rm(this.base, { recursive: true });
  }
}
