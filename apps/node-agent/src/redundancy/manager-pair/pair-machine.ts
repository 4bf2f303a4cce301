import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { PairOrder } from '#libs/config';
import { messageOf } from '#libs/errors';
import { ownerOf } from '#libs/installation';
import type { SupervisionOptions } from '../../daemons/supervised-program.js';
import type { Membership } from '../../identity/identity.js';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import type { DatabasePlace } from './database-settings.js';
import { describeFullDisk } from './full-disk.js';
import { LocalManager } from './local-manager.js';
import { MajorUpgrade } from './major-upgrade.js';
import { installManagerFiles, type ManagerFiles, readManagerFiles } from './manager-files.js';
import { PairDatabase } from './pair-database.js';
import { PairStateFile } from './pair-state.js';

export interface PairMachineOptions extends DatabasePlace {
  readonly managerSettingsFile: string;
  readonly clock: Clock;
  readonly log: Log;
  /** Absent outside the running agent, where no events are sent. */
  readonly onService?: SupervisionOptions['onChange'] | undefined;
}

/** The pair as this node's document describes it. */
export interface Pair {
  readonly id: string;
  readonly isFounder: boolean;
  readonly isEnding: boolean;
  readonly member: Pick<Membership, 'machineId' | 'caPem' | 'certificatePem' | 'keyPem'>;
  readonly partner: { readonly machineId: string; readonly name: string };
  /** The libpq connection string for the partner's PostgreSQL. */
  readonly source: string;
}

const MANAGER_STOP_MS = 120_000;
const POLL_MS = 300;

/** The operations of a pair's node on its database and its manager. Each may be interrupted and repeated. */
export class PairMachine {
  readonly state: PairStateFile;
  readonly database: PairDatabase;
  readonly manager: LocalManager;
  readonly upgrade: MajorUpgrade;
  private published: ManagerFiles | null = null;

  constructor(private readonly options: PairMachineOptions) {
    const { dir, listenAddress, port, clock, log, onService } = options;
    this.state = new PairStateFile(dir);
    this.database = new PairDatabase({ dir: join(dir, 'postgres'), listenAddress, port }, clock, (detail) => {
      log.error("the manager pair's PostgreSQL hung, and is restarted", { detail });
      onService?.({ name: 'postgresql', state: 'failed', detail, since: clock.now().toISOString() }, 'running');
    });
    this.upgrade = new MajorUpgrade(this.database, clock);
    this.manager = new LocalManager(options.managerSettingsFile);
  }

  hasDataOf(pairId: string): boolean {
    const state = this.state.current();
    return state?.pairId === pairId && state.isWhole && this.database.hasData();
  }

  async writeOrder(mode: PairOrder['mode'], epoch = 0): Promise<void> {
    const state = this.state.current();
    if (state === null) return;
    const { pairId, machineId, partnerName } = state;
    await this.manager.writeOrder({ pairId, machineId, partnerName, mode, epoch, databaseUrl: this.database.url });
  }

  async describeFullDisk(): Promise<string | null> {
    const config = await this.manager.config().catch(() => null);
    return describeFullDisk([this.state.dir, ...(config === null ? [] : [config.stateDir])]);
  }

  /** Stops all writes on this node. */
  async fence(): Promise<void> {
    this.published = null;
    try {
      await this.writeOrder('standby');
    } finally {
      if (!this.database.isStandby()) await this.database.server.stop();
    }
  }

  /** Moves the manager's data into the pair. The former database is left unchanged, and is used again if this fails. */
  async found(pair: Pair, signal: AbortSignal): Promise<void> {
    if (this.state.current()?.isAlone === true) {
      await this.state.change({ pairId: pair.id, partnerName: pair.partner.name, isAlone: false });
      // Stop all writes first. Otherwise the manager's sessions would keep their locks while they wait for commits that
      // are not confirmed.
      return this.fence();
    }
    await this.enter(pair);
    try {
      await this.database.create();
      await this.writeOrder('standby');
      await this.untilStandingBy(signal);
      await this.database.load((file) => this.manager.dump(file));
    } catch (error) {
      await this.abandonFounding();
      throw error;
    }
    await this.state.change({ isWhole: true });
  }

  async abandonFounding(): Promise<void> {
    await this.manager.writeOrder(null);
    await this.database.server.stop();
  }

  /** Rewinds or clones the data to match the partner's history, and only then replicates under the new standby name. */
  async replicateFromPartner(pair: Pair, name: string, { isStuck }: { readonly isStuck: boolean }): Promise<void> {
    const { database, state } = this;
    await this.enter(pair);
    if ((await database.dutyAt(pair.source)) !== 'primary')
      throw new Error("The partner's database is not the primary yet");
    await this.fence();
    if (this.hasDataOf(pair.id) && !database.isStandby()) await this.demoteToStandby(pair.source);
    if (isStuck || !this.hasDataOf(pair.id)) {
      this.options.log.info('cloning the database of the manager pair');
      await database.clone(pair.source, () => state.change({ isWhole: false }));
    }
    await state.change({ isWhole: true, standbyName: name });
    await database.runAs({ kind: 'standby', source: pair.source, name });
    await this.installFiles();
  }

  /** Makes the database writable and installs the newest keys. Commits are not confirmed yet. */
  async promote(): Promise<void> {
    await this.database.promote();
    if (this.state.current()?.standbyName !== null) await this.installFiles();
  }

  /** Stores the manager's files in the database, so that they are replicated to the standby with the data. */
  async publishFiles(): Promise<void> {
    const files = await readManagerFiles((await this.manager.config()).stateDir);
    if (isDeepStrictEqual(files, this.published)) return;
    await this.database.storeFiles(files);
    this.published = files;
  }

  async installFiles(): Promise<void> {
    const aside = join(this.state.dir, `before-${this.state.current()?.pairId ?? ''}`);
    await installManagerFiles((await this.manager.config()).stateDir, await this.database.storedFiles(), aside);
  }

  /** Serves without the partner and the arbiter from now on. An active manager is not interrupted. */
  async runAlone(): Promise<void> {
    const state = this.state.current();
    if (state?.isAlone !== true) {
      if (state?.standbyName !== null || this.database.isStandby()) await this.promote();
      await this.state.change({ isAlone: true, standbyName: null });
    }
    await this.database.runAs({ kind: 'alone' });
    await this.writeOrder('alone', (await this.manager.order().catch(() => null))?.epoch);
  }

  private async enter({ id, member, partner }: Pair): Promise<void> {
    const { gid } = await ownerOf((await this.manager.config()).stateDir);
    await this.database.makeDirectories(gid);
    if (this.state.current()?.pairId !== id) {
      await this.database.putAside();
      await this.state.write({
        pairId: id,
        machineId: member.machineId,
        partnerName: partner.name,
        isWhole: false,
        standbyName: null,
        isAlone: false,
      });
    }
    await this.database.installCertificates(member, partner.machineId);
  }

  /** Makes a former primary a standby, or marks it for cloning. Data that only this node has is saved first. */
  private async demoteToStandby(source: string): Promise<void> {
    const { database, state } = this;
    const { log } = this.options;
    if (await database.isContainedIn(source)) return database.markStandby();
    try {
      await database.keepDump();
    } catch (error) {
      log.warn('the former primary cannot be dumped; its data directory is moved aside', { error: messageOf(error) });
      return database.putAside();
    }
    await state.change({ isWhole: false });
    try {
      await database.rewind(source);
      await state.change({ isWhole: true });
      log.info('the former primary was rewound');
    } catch (error) {
      log.warn('the former primary cannot be rewound', { error: messageOf(error) });
    }
  }

  async untilStandingBy(signal?: AbortSignal): Promise<void> {
    const { clock } = this.options;
    const untilMs = clock.monotonicMs() + MANAGER_STOP_MS;
    while ((await this.manager.readiness())?.role !== 'standby') {
      signal?.throwIfAborted();
      if (clock.monotonicMs() > untilMs) throw new Error('The manager did not restart in standby mode');
      await clock.sleep(POLL_MS);
    }
  }
}
