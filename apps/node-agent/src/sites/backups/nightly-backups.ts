import { z } from 'zod';
import type { BackupSchedule, BackupStatus } from '#libs/contracts';
import { errorOutputOf } from '#libs/host';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import type { Mutex } from '../../shared/mutex.js';
import { oneLine } from '../../shared/one-line.js';
import type { StateDirectory } from '../../shared/state-directory.js';
import { WakeableLoop } from '../../shared/wakeable-loop.js';
import { FIRST_BACKUP, formatTimeName, isDayName } from './backup-names.js';
import { formatLocalDay } from './local-time.js';
import { ensureRepository } from './repositories.js';
import type { Restic } from './restic.js';
import { isDiskFull } from './save-store.js';
import { findLastScheduledTime, isBackupDue } from './schedule.js';
import { type BackupLabel, backupNameOf, type Snapshot } from './snapshots.js';

const POLL_MS = 60_000;
const lastBackup = z.object({
  begunAt: z.string(),
  isGood: z.boolean(),
  /**
   * True if only some sites failed. The backup is reported as failed, but the other sites are not backed up again
   * before the next night.
   */
  isPartial: z.boolean().optional(),
  /** When the last successful backup began. */
  goodAt: z.string().nullable(),
  detail: z.string(),
});
const records = z.record(z.string(), lastBackup);
/** A store or a database service. Its repository has its name. */
export interface BackupSubject {
  readonly id: string;
  readonly name: string;
}

export interface SavedBackup {
  /** A summary for the admin. */
  readonly detail: string;
  /** True if the backup lacks some sites or databases. */
  readonly isPartial: boolean;
}

/** The exceptions that an admin must confirm before a backup runs. */
export interface BackupConsent {
  /**
   * Use the repository that is there now, or create one, although the earlier backups went to a different repository.
   */
  readonly newRepository: boolean;
  /** Back up a store that was created after its last backup. */
  readonly resume: boolean;
}

const NO_CONSENT: BackupConsent = { newRepository: false, resume: false };

export interface BackupOptions {
  readonly restic: Pick<
    Restic,
    'place' | 'readRepositoryId' | 'createRepository' | 'save' | 'snapshots' | 'forget' | 'dump' | 'read' | 'clock'
  >;
  /** Runs before each backup, to make sure that there is a password for the repository. */
  readonly prepare: (repository: string) => Promise<void>;
  /** Keeps two backups from creating the password or recording a repository at the same time. */
  readonly preparing: Mutex;
  readonly schedule: () => BackupSchedule;
  readonly folder: StateDirectory;
  /** Holds what this node knows about the repositories. Each destination has its own records. */
  readonly records: Pick<StateDirectory, 'read' | 'write'>;
  /** The id of the destination's marker repository, if it has one. */
  readonly markerId: string | null;
  readonly clock: Clock;
  readonly log: Log;
  readonly onChange: () => void;
}

/** Backs up each of its subjects once a day, one after the other, and remembers the results. */
export abstract class NightlyBackups<Subject extends BackupSubject> {
  private readonly file: string;
  private known: z.infer<typeof records> = {};
  private running: string | null = null;
  private readonly loop: WakeableLoop;

  constructor(
    protected readonly options: BackupOptions,
    kind: 'store' | 'database',
    readonly listSubjects: () => readonly Subject[],
  ) {
    this.file = `${kind}-backups.json`;
    const { clock, log } = options;
    // A backup may take hours, so the loop does not wait for it. A running backup ends when the agent exits.
    const work = async (): Promise<void> => {
      // An admin may have made a backup with the `backup` command.
      if (this.running === null) await this.load();
      const due = this.running === null ? this.due() : undefined;
      if (due !== undefined) void this.makeScheduled(due);
      await this.removeLeftovers?.();
    };
    this.loop = new WakeableLoop({ name: `backing up ${kind}s`, intervalMs: POLL_MS, clock, log, work });
  }

  get place(): string {
    return this.options.restic.place;
  }

  async load(): Promise<void> {
    const text = await this.options.records.read(this.file);
    if (text !== null) this.known = records.parse(JSON.parse(text));
  }

  start(): void {
    this.loop.start();
  }

  stop(): Promise<void> {
    return this.loop.stop();
  }

  /** Returns the backup status of a subject for the node's report. */
  statusOf(id: string): BackupStatus {
    const known = this.known[id];
    const at = known?.goodAt ?? null;
    const { place } = this.options.restic;
    if (this.running === id) return { state: 'running', detail: `A backup is being written to ${place}.`, at };
    if (known === undefined) return { state: 'waiting', detail: `The first backup to ${place} starts soon.`, at };
    return { state: known.isGood && known.isPartial !== true ? 'done' : 'failed', detail: known.detail, at };
  }

  /**
   * Backs up a subject now, at an admin's request. The outcome is recorded in its status, not thrown. Subjects with the
   * same `requestedAt` are listed as one backup.
   */
  make(subject: Subject, consent = NO_CONSENT, requestedAt = this.options.clock.now()): Promise<void> {
    return this.run(subject, consent, formatTimeName(requestedAt));
  }

  private async makeScheduled(subject: Subject): Promise<void> {
    const last = this.known[subject.id];
    this.running = subject.id;
    // If the repository cannot be read, the backup fails too, and reports why.
    if (last?.isGood !== false && (await this.adoptBackup(subject).catch(() => false))) {
      this.running = null;
      this.options.onChange();
    } else {
      await this.run(subject, NO_CONSENT, last === undefined ? FIRST_BACKUP : undefined);
    }
  }

  /** After a handover, the other node may have made the backup that is due. If so, records it and returns true. */
  private async adoptBackup(subject: Subject): Promise<boolean> {
    const { restic, clock, schedule } = this.options;
    const since = findLastScheduledTime(clock.now(), schedule().atMinute);
    await this.prepareRepository(subject);
    const recent = (await restic.snapshots(subject.name)).filter(
      (one) => one.at >= since && one.at <= clock.now() && isDayName(backupNameOf(one)),
    );
    const at = recent[0]?.at.toISOString();
    if (at === undefined || !(await this.isCovered(subject, recent))) return false;
    const detail = `The day's backup is already in ${restic.place}.`;
    await this.note(subject.id, { begunAt: at, isGood: true, goodAt: at, detail });
    return true;
  }

  private async run(subject: Subject, consent: BackupConsent, occasion: string | undefined): Promise<void> {
    const { clock, log, onChange } = this.options;
    const { id, name } = subject;
    const begunAt = clock.now().toISOString();
    const goodAt = this.known[id]?.goodAt ?? null;
    this.running = id;
    onChange();
    try {
      await this.prepareRepository(subject, consent.newRepository);
      // All snapshots of a backup get the day on which it began, also those that are made after midnight.
      const label = { backupName: formatLocalDay(clock.now()), occasion };
      const { detail, isPartial } = await this.save(subject, label, consent).catch(async (error: unknown) => {
        // Expired backups are normally removed only after a successful backup, so a full disk would stay full.
        if (isDiskFull(error)) await this.removeExpired(subject, true);
        throw error;
      });
      const record = { begunAt, isGood: true, isPartial, goodAt: isPartial ? goodAt : begunAt, detail };
      await this.note(id, record);
      log.info('a backup was made', { repository: name, detail });
      // The new backup is valid even if the old backups cannot be removed.
      const failure = await this.removeExpired(subject, false);
      if (failure !== null)
        await this.note(id, { ...record, detail: `${detail} Old backups were not removed: ${failure}` });
    } catch (error) {
      const detail = errorOutputOf(error);
      await this.note(id, { begunAt, isGood: false, goodAt, detail }).catch(() => undefined);
      log.error('a backup failed', { repository: name, error: detail });
    } finally {
      this.running = null;
      onChange();
    }
  }

  /** Lists the snapshots, newest first. A missing repository is an error only if it once had a backup. */
  async listSnapshots({ id, name }: Subject): Promise<Snapshot[]> {
    const { restic, preparing, prepare } = this.options;
    if (!this.hasBackup(id)) {
      await preparing.run(() => prepare(name));
      if ((await restic.readRepositoryId(name)) === null) return [];
    }
    return restic.snapshots(name);
  }

  /** Is called every minute, to clean up after an agent that was killed. */
  protected removeLeftovers?(): Promise<void>;

  protected abstract save(subject: Subject, label: BackupLabel, consent: BackupConsent): Promise<SavedBackup>;

  /** Whether these snapshots, newest first, together have everything that a backup of the subject would have. */
  protected abstract isCovered(subject: Subject, snapshots: readonly Snapshot[]): Promise<boolean>;

  protected abstract selectExpired(subject: Subject, snapshots: readonly Snapshot[]): Snapshot[];

  protected async prepareRepository(subject: Subject, newRepository = false): Promise<void> {
    const { preparing, prepare } = this.options;
    await preparing.run(async () => {
      await prepare(subject.name);
      const backedUp = this.listSubjects().filter(({ id }) => this.hasBackup(id));
      await ensureRepository(this.options, { store: subject, backedUp, newRepository });
    });
  }

  private hasBackup(id: string): boolean {
    return (this.known[id]?.goodAt ?? null) !== null;
  }

  /** Returns why the expired backups could not be removed, or null. */
  private async removeExpired(subject: Subject, hasNoSpace: boolean): Promise<string | null> {
    const { restic, log } = this.options;
    try {
      const expired = this.selectExpired(subject, await restic.snapshots(subject.name));
      const ids = expired.map(({ id }) => id);
      await restic.forget(subject.name, ids, hasNoSpace);
      return null;
    } catch (error) {
      log.error('old backups were not removed', { repository: subject.name, error: errorOutputOf(error) });
      return errorOutputOf(error);
    }
  }

  private due(): Subject | undefined {
    const { clock, schedule } = this.options;
    return this.listSubjects().find(({ id }) => isBackupDue(clock.now(), schedule().atMinute, this.known[id] ?? null));
  }

  private async note(id: string, last: z.infer<typeof lastBackup>): Promise<void> {
    await this.load();
    this.known = { ...this.known, [id]: { ...last, detail: oneLine(last.detail, 300) } };
    await this.options.records.write(this.file, JSON.stringify(this.known));
  }
}
