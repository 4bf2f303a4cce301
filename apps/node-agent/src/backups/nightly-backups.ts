import type { BackupSchedule, BackupStatus } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { errorOutputOf } from '#libs/host';
import { formatLocalDay } from '#libs/storage';
import type { Clock } from '../shared/clock.js';
import type { Log } from '../shared/log.js';
import { Mutex } from '../shared/mutex.js';
import { oneLine } from '../shared/one-line.js';
import { RecordFile } from '../shared/record-file.js';
import type { StateDirectory } from '../shared/state-directory.js';
import { WakeableLoop } from '../shared/wakeable-loop.js';
import { FIRST_BACKUP, formatTimeName, isDayName } from './backup-names.js';
import { removeAbandonedScratch } from './extraction/scratch.js';
import { ensureRepository } from './repositories.js';
import type { Restic } from './restic.js';
import { isDiskFull } from './save-store.js';
import { describeLastBackup, type LastBackup, lastBackup } from './saving/last-backup.js';
import { findDueWork, findLastScheduledTime } from './schedule.js';
import { type BackupLabel, backupNameOf, type Snapshot } from './snapshots.js';
import { DamageRepair } from './verification/damage-repair.js';
import type { BackupPart, SavedPart } from './verification/site-rotation.js';
import { VerificationRecords } from './verification/verification-records.js';
import { type AskedVerification, VerificationRun, type VerifiedSubject } from './verification/verification-run.js';

const POLL_MS = 60_000;

/** A store or a database service. Its repository has its name. */
export interface BackupSubject {
  readonly id: string;
  readonly name: string;
}

/** A backup of one site that was made on request. */
export interface RequestedBackup {
  readonly summary: string;
  /** False if something was left out, which the summary names. */
  readonly isComplete: boolean;
}

export interface SavedBackup {
  /** A summary for the admin. */
  readonly detail: string;
  /** True if the backup lacks some sites or databases. */
  readonly isPartial: boolean;
  /** Sentences that name the objects which the dumps lack. */
  readonly omissions?: string;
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
  readonly restic: Pick<Restic, keyof Restic>;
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

/** Backs up each of its subjects once a day, verifies the backups, and remembers the results. */
export abstract class NightlyBackups<Subject extends BackupSubject> {
  readonly verifications: VerificationRecords;
  /** Where test restores of files are made. */
  protected readonly scratchRoot: string;
  private readonly known: RecordFile<LastBackup>;
  private readonly runningIds = new Set<string>();
  /** The last work that was queued for each busy subject. */
  private readonly queues = new Map<string, Promise<unknown>>();
  private readonly testRestores = new Mutex();
  private readonly loop: WakeableLoop;
  private isStopped = false;

  constructor(
    protected readonly options: BackupOptions,
    kind: 'store' | 'database',
    readonly listSubjects: () => readonly Subject[],
  ) {
    const { records, folder, clock, log, onChange } = options;
    this.known = new RecordFile(records, `${kind}-backups.json`, lastBackup);
    this.verifications = new VerificationRecords(records, `${kind}-verifications.json`, onChange);
    this.scratchRoot = folder.pathOf('verification');
    // A backup may take hours, so the loop does not wait for it. A running backup ends when the agent exits.
    const work = async (): Promise<void> => {
      // An admin may have made a backup with the `backup` command.
      await this.load();
      for (const subject of listSubjects().filter(({ id }) => !this.queues.has(id)))
        void this.enqueue(subject.id, () => this.doDueWork(subject)).catch(this.logFailure(subject));
      await removeAbandonedScratch(this.scratchRoot);
      await this.removeLeftovers?.();
    };
    this.loop = new WakeableLoop({ name: `backing up ${kind}s`, intervalMs: POLL_MS, clock, log, work });
  }

  get place(): string {
    return this.options.restic.place;
  }

  async load(): Promise<void> {
    await Promise.all([this.known.load(), this.verifications.load()]);
  }

  start(): void {
    this.loop.start();
  }

  stop(): Promise<void> {
    this.isStopped = true;
    return this.loop.stop();
  }

  isServed(id: string): boolean {
    return this.listSubjects().some((subject) => subject.id === id);
  }

  /** Returns the backup status of a subject for the node's report. */
  statusOf(id: string): BackupStatus {
    const known = this.known.get(id);
    const first = { state: 'waiting', detail: `The first backup to ${this.place} starts soon.`, at: null } as const;
    const status = {
      ...(known === undefined ? first : describeLastBackup(known)),
      verification: this.verifications.report(id),
    };
    if (this.runningIds.has(id))
      return { ...status, state: 'running', detail: `A backup is being written to ${this.place}.` };
    // A node that has just taken over does not know yet which backups the other node has made.
    if (status.state === 'done' && this.findDueWork(id) === 'backup')
      return { ...status, state: 'waiting', detail: `The next backup to ${this.place} starts soon.` };
    return status;
  }

  /**
   * Backs up a subject now, at an admin's request. The outcome is recorded in its status, not thrown. Subjects with the
   * same `requestedAt` are listed as one backup.
   */
  make(subject: Subject, consent = NO_CONSENT, requestedAt = this.options.clock.now()): Promise<void> {
    return this.enqueue(subject.id, () => this.run(subject, consent, formatTimeName(requestedAt)));
  }

  /** Verifies a subject's backups now, at an admin's request, and returns what has failed. */
  verify(id: string, asked: AskedVerification): Promise<string[]> {
    return this.enqueue(id, async () => {
      await this.load();
      const failures = await this.runVerification(this.findSubject(id), asked);
      if (this.known.get(id)?.pruneFailure !== undefined) await this.removeExpired(this.findSubject(id), false);
      return failures;
    });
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

  protected abstract listParts(subject: Subject, snapshots: readonly Snapshot[]): Promise<BackupPart[]>;

  /** Restores the parts of one site into a scratch place, and throws unless they are as they were saved. */
  protected abstract testRestore(subject: Subject, parts: readonly SavedPart[], signal: AbortSignal): Promise<void>;

  protected async prepareRepository(subject: Subject, newRepository = false): Promise<void> {
    const { preparing, prepare } = this.options;
    await preparing.run(async () => {
      await prepare(subject.name);
      const backedUp = this.listSubjects().filter(({ id }) => this.hasBackup(id));
      await ensureRepository(this.options, { store: subject, backedUp, newRepository });
    });
  }

  private hasBackup(id: string): boolean {
    return (this.known.get(id)?.goodAt ?? null) !== null;
  }

  private findSubject(id: string): Subject {
    const subject = this.listSubjects().find((one) => one.id === id);
    if (subject !== undefined && !this.isStopped) return subject;
    throw new DomainError('conflict', 'The verification was ended by a failover or a new backup destination.');
  }

  /** A subject does one thing at a time, because a check would take the work of a prune for damage. */
  private enqueue<T>(id: string, work: () => Promise<T>): Promise<T> {
    const done = (this.queues.get(id) ?? Promise.resolve()).then(work, work).finally(() => {
      if (this.queues.get(id) === done) this.queues.delete(id);
    });
    this.queues.set(id, done);
    return done;
  }

  private findDueWork(id: string): ReturnType<typeof findDueWork> {
    const { clock, schedule } = this.options;
    return findDueWork(clock.now(), schedule().atMinute, this.known.get(id), this.verifications.get(id));
  }

  private async doDueWork(subject: Subject): Promise<void> {
    const due = this.findDueWork(subject.id);
    if (due === 'backup') await this.makeScheduled(subject);
    if (due === 'prune') await this.removeExpired(subject, false);
    if (due === 'verification') await this.runVerification(subject, null);
  }

  private async makeScheduled(subject: Subject): Promise<void> {
    const last = this.known.get(subject.id);
    // If the repository cannot be read, the backup fails too, and reports why.
    if (last?.isGood === false || !(await this.adoptBackup(subject).catch(() => false)))
      await this.run(subject, NO_CONSENT, last === undefined ? FIRST_BACKUP : undefined);
  }

  /** After a handover, the other node may have made the backup that is due. If so, records it and returns true. */
  private async adoptBackup(subject: Subject): Promise<boolean> {
    const { restic, clock, schedule } = this.options;
    await this.prepareRepository(subject);
    const nightly = (await restic.snapshots(subject.name)).filter(
      (one) => one.at <= clock.now() && isDayName(backupNameOf(one)),
    );
    if (nightly[0] === undefined) return false;
    const since = findLastScheduledTime(nightly[0].at, schedule().atMinute);
    if (
      !(await this.isCovered(
        subject,
        nightly.filter(({ at }) => at >= since),
      ))
    )
      return false;
    const at = nightly[0].at.toISOString();
    const last = this.known.get(subject.id);
    if (since < findLastScheduledTime(clock.now(), schedule().atMinute)) {
      // The last backup that this node made itself may be weeks old, although no night was missed.
      if (last !== undefined && new Date(last.begunAt) < since) await this.note(subject.id, { ...last, goodAt: at });
      return false;
    }
    await this.refreshParts(subject);
    const detail = `The day's backup is already in ${restic.place}.`;
    await this.note(subject.id, { begunAt: at, isGood: true, goodAt: at, detail });
    return true;
  }

  private async run(subject: Subject, consent: BackupConsent, occasion: string | undefined): Promise<void> {
    const { clock, log, onChange } = this.options;
    const { id, name } = subject;
    const begunAt = clock.now().toISOString();
    const goodAt = this.known.get(id)?.goodAt ?? null;
    // All snapshots of a backup get the day on which it began, also those that are made after midnight.
    const label = { backupName: formatLocalDay(clock.now()), occasion };
    const repair = this.openRepair(subject);
    this.runningIds.add(id);
    onChange();
    try {
      await this.prepareRepository(subject, consent.newRepository);
      // Even without a repair, the backup saves the files that have changed.
      const repairFailure = await repair.prepareBackup().then(() => null, errorOutputOf);
      const saved = await this.save(subject, label, consent).catch(async (error: unknown) => {
        // Expired backups are normally removed only after a successful backup, so a full disk would stay full.
        if (isDiskFull(error)) await this.removeExpired(subject, true);
        throw error;
      });
      const isPartial = saved.isPartial || repairFailure !== null;
      const detail =
        repairFailure === null ? saved.detail : `The damaged repository was not repaired: ${repairFailure}`;
      await this.note(id, { ...saved, begunAt, isGood: true, isPartial, goodAt: isPartial ? goodAt : begunAt, detail });
      log.info('a backup was made', { repository: name, detail });
      // An old backup may be the only one that restores.
      if (repairFailure !== null) return;
      // The new backup is valid even if one of these fails.
      await this.removeExpired(subject, false);
      await repair.assess().catch(this.logFailure(subject));
      await this.refreshParts(subject).catch(this.logFailure(subject));
    } catch (error) {
      const detail = errorOutputOf(error);
      await this.note(id, { begunAt, isGood: false, goodAt, detail }).catch(() => undefined);
      log.error('a backup failed', { repository: name, error: detail });
    } finally {
      this.runningIds.delete(id);
      onChange();
    }
  }

  private async runVerification(subject: Subject, asked: AskedVerification | null): Promise<string[]> {
    const { restic, clock, log } = this.options;
    const { id, name } = subject;
    const verified: VerifiedSubject = {
      id,
      clock,
      records: this.verifications,
      repair: this.openRepair(subject),
      prepare: () => this.prepareRepository(subject),
      assertServed: () => void this.findSubject(id),
      listParts: () => this.refreshParts(subject),
      testRestore: (site, signal) => this.testRestores.run(() => this.testRestore(subject, site, signal)),
      backUp: async () => {
        await this.run(this.findSubject(id), NO_CONSENT, formatTimeName(clock.now()));
        if (this.known.get(id)?.isGood !== true) throw new Error(this.statusOf(id).detail);
      },
      discard: (snapshots) =>
        restic.forget(
          name,
          snapshots.map((one) => one.id),
          false,
        ),
    };
    const failures = await new VerificationRun(verified, asked).run();
    for (const error of failures) log.error('a backup was not verified', { repository: name, error });
    return failures;
  }

  private openRepair({ id, name }: Subject): DamageRepair {
    const { restic, clock } = this.options;
    return new DamageRepair({ restic, name, scratchRoot: this.scratchRoot }, this.verifications, id, clock);
  }

  /** The times of the sites' backups come from the repository, because another node may have made them. */
  private async refreshParts(subject: Subject): Promise<BackupPart[]> {
    const parts = await this.listParts(subject, await this.options.restic.snapshots(subject.name));
    const times = parts.map(({ key, snapshot }) => ({ key, backedUpAt: snapshot?.at.toISOString() ?? null }));
    await this.verifications.updateParts(subject.id, times, { removesOthers: true });
    await this.verifications.publish(subject.id);
    return parts;
  }

  /** A failure is recorded, not thrown. */
  private async removeExpired(subject: Subject, hasNoSpace: boolean): Promise<void> {
    const { restic, clock, log } = this.options;
    const last = this.known.get(subject.id);
    let pruneFailure: LastBackup['pruneFailure'];
    try {
      const ids = this.selectExpired(subject, await restic.snapshots(subject.name)).map(({ id }) => id);
      if (ids.length === 0 && !hasNoSpace && last?.pruneFailure === undefined) return;
      await restic.forget(subject.name, ids, hasNoSpace);
    } catch (error) {
      pruneFailure = { at: clock.now().toISOString(), reason: errorOutputOf(error) };
      log.error('old backups were not removed', { repository: subject.name, error: pruneFailure.reason });
    }
    if (last !== undefined) await this.note(subject.id, { ...last, pruneFailure });
  }

  private logFailure({ name }: Subject): (error: unknown) => void {
    return (error) =>
      this.options.log.error('the upkeep of backups failed', { repository: name, error: errorOutputOf(error) });
  }

  private async note(id: string, last: LastBackup): Promise<void> {
    const detail = oneLine(last.detail, 300);
    await this.known.update(id, (former) => ({ pruneFailure: former?.pruneFailure, ...last, detail }));
    this.options.onChange();
  }
}
