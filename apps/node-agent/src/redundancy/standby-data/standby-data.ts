import type { Duplex } from 'node:stream';
import type { IdentityData, ObservedIdentityCopy } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { ArbiterView, Term } from '#libs/redundancy';
import { oneLine } from '../../shared/one-line.js';
import { DataSender } from './data-sender.js';
import { LiveDirectories, type LiveDirectoriesOptions } from './live-directories.js';
import { LocalData, type LocalDataOptions } from './local-data.js';
import { NO_SOURCE, parseSource, type Source, SourceUnavailable } from './source-record.js';

const RETRY = { firstMs: 2000, longestMs: 60_000 };
/** Checks of directories and backup markers start programs, so they run less often than the role's checks. */
const CHECK_MS = 5000;
/** How long a failover waits for a dead source, and for the last changes of one that still answers. */
const FAILOVER = { connectMs: 2000, fetchMs: 60_000 };
const CONNECT_MS = 15_000;

export interface ConnectOptions {
  readonly connectMs: number;
  readonly signal: AbortSignal;
}

export interface StandbyDataOptions extends LiveDirectoriesOptions, Omit<LocalDataOptions, 'live' | 'onOverwrite'> {
  readonly machineId: () => string | undefined;
  /** Connects to the `DataSender` of the source. */
  readonly connect: (roleId: string, name: string, source: Source, options: ConnectOptions) => Promise<Duplex>;
  /** Whether another identity needs the same directories or services, so that a copy is loaded only to take over. */
  readonly isShared: (data: IdentityData) => boolean;
  readonly stallSeconds: number;
}

interface Progress {
  /** Undefined until the arbiter has been heard. Null if no node has run the identity with directories. */
  source: Source | null | undefined;
  running: { readonly abort: AbortController; readonly ended: Promise<void> } | null;
  /** The last copy that ended, with the record and the directories for which it began. */
  last: { readonly key: string; readonly endedMs: number; readonly failures: number } | null;
  failure: string | null;
  checked: { readonly key: string; readonly atMs: number; readonly trouble: string | null } | null;
  backup: { readonly times: string; readonly atMs: number } | null;
  isTakingOver: boolean;
  /** Set after a planned move to this node has failed, because the elector retries it as a failover. */
  owesLastChanges: boolean;
  /** Set when an admin lets this node take over with the data that it has. */
  isAccepted: boolean;
}

type View = Pick<ArbiterView, 'isKnown' | 'holderId' | 'record'>;

/** Keeps this node's copies of identities current, and decides whether an identity may start from them. ADR 0041 has the rules. */
export class StandbyData {
  readonly sender: DataSender;
  private readonly live: LiveDirectories;
  private readonly local: LocalData;
  private readonly progress = new Map<string, Progress>();
  /** What this node last wrote to the arbiter in each term. */
  private readonly records = new WeakMap<AbortSignal, string>();

  constructor(private readonly options: StandbyDataOptions) {
    this.live = new LiveDirectories(options);
    this.local = new LocalData({ ...options, live: this.live, onOverwrite: (id) => this.sender.interrupt(id) });
    this.sender = new DataSender(this.local, this.live, options.mirror);
  }

  /** Starts a copy if one is due. Returns why this node must not take over, or null. */
  async standBy(data: IdentityData, view: View, isRegular: boolean): Promise<string | null> {
    const { clock, ledger } = this.options;
    const progress = this.progressOf(data.roleId);
    if (view.isKnown) {
      const source = parseSource(view.record);
      this.observeSource(progress, source);
      if (view.holderId === source?.machineId) progress.owesLastChanges = false;
      await this.confirmOwnData(data, source);
      if (progress.running === null && this.isDue(data)) void this.syncNow(data).catch(() => undefined);
    }
    const { source, isAccepted } = progress;
    if (source === undefined) return 'It does not know yet which node has the newest data.';
    const key = JSON.stringify([source, data, isAccepted, isRegular, ledger.get(data.roleId)]);
    if (progress.checked?.key !== key || clock.monotonicMs() - progress.checked.atMs >= CHECK_MS) {
      const trouble = await this.assertUsable(data, source, isRegular).then(() => null, messageOf);
      progress.checked = { key, atMs: clock.monotonicMs(), trouble };
    }
    return progress.checked.trouble;
  }

  /** Fetches a copy that begins after this call. Does nothing on the source or the holder. */
  async syncNow(data: IdentityData): Promise<void> {
    const { clock, isHeld } = this.options;
    const progress = this.progressOf(data.roleId);
    while (progress.running !== null) await progress.running.ended;
    const source = progress.source ?? null;
    if (source === null || this.isOwn(source) || progress.isTakingOver || isHeld(data.roleId)) return;
    const [abort, key] = [new AbortController(), this.keyOf(data)];
    const finish = (failure: string | null): void => {
      progress.running = null;
      if (abort.signal.aborted) return;
      const failures = failure === null ? 0 : (progress.last?.failures ?? 0) + 1;
      progress.last = { key, endedMs: clock.monotonicMs(), failures };
      progress.failure = failure;
    };
    const done = this.refresh(data, source, abort.signal);
    const ended = done.then(() => null, messageOf).then(finish);
    progress.running = { abort, ended };
    await ended;
    await done;
  }

  /**
   * Puts the newest data in place, and records this node as its source. A planned move fails without the last changes.
   * After a failure, the last complete copy is used if the source cannot deliver them.
   */
  async takeOver(data: IdentityData, term: Term, isRegular: boolean): Promise<void> {
    const { local } = this;
    const { roleId } = data;
    const progress = this.progressOf(roleId);
    progress.isTakingOver = true;
    try {
      await this.stop(roleId);
      const source = parseSource(term.record);
      this.observeSource(progress, source);
      await this.confirmOwnData(data, source);
      await this.assertUsable(data, source, isRegular);
      if (source !== null && !this.isOwn(source)) await this.fetchLastChanges(data, source, term);
      if (!this.isInPlace(data)) await local.load(data, term.signal);
      term.signal.throwIfAborted();
      // A source that returns keeps its epoch, so that the copies of the other nodes stay valid.
      const isKept = source !== null && this.isOwn(source) && local.newestEpoch(data) === source.epoch;
      await this.becomeSource(data, term, isKept ? source.epoch : term.epoch);
    } finally {
      progress.isTakingOver = false;
    }
  }

  /** Called on the holder. Announces backups, and makes it the source of directories that were added since its start. */
  async keepSource(data: IdentityData, term: Term): Promise<void> {
    const known = parseSource(this.readRecord(term));
    await this.becomeSource(data, term, known !== null && this.isOwn(known) ? known.epoch : term.epoch);
  }

  /** Deletes the copies of an identity that has no directories here any more. The services' own directories stay. */
  async forget(roleId: string, term?: Term): Promise<void> {
    if (term !== undefined) await this.writeRecord(term, NO_SOURCE);
    if (!this.progress.has(roleId) && !this.options.ledger.roleIds().includes(roleId)) return;
    await this.stop(roleId);
    this.sender.interrupt(roleId);
    await this.local.remove(roleId);
    this.progress.delete(roleId);
  }

  /** Lets this node take over with what it has, until it gets a new copy or the source changes. */
  acceptOwnData(data: IdentityData): void {
    if (this.local.newestEpoch(data) === 0) throw new Error('This node has no complete copy of the data.');
    this.progressOf(data.roleId).isAccepted = true;
  }

  async stopAll(): Promise<void> {
    await Promise.all([...this.progress.keys()].map((roleId) => this.stop(roleId)));
  }

  report(data: IdentityData): ObservedIdentityCopy {
    const { source, failure, running } = this.progressOf(data.roleId);
    const { copy } = this.options.ledger.get(data.roleId);
    const state = source === undefined ? 'unknown' : this.classify(data, source);
    const hasAge = copy !== undefined && state !== 'source' && state !== 'missing';
    return {
      roleId: data.roleId,
      state,
      ageSeconds: hasAge ? Math.max(0, Math.round((this.options.clock.now().getTime() - copy.atMs) / 1000)) : null,
      isCopying: running !== null,
      failure: failure === null ? null : oneLine(failure, 500),
    };
  }

  private classify(data: IdentityData, source: Source | null): ObservedIdentityCopy['state'] {
    const epoch = this.local.newestEpoch(data);
    if (source === null || epoch === 0) return 'missing';
    if (epoch !== source.epoch) return epoch < source.epoch ? 'outdated' : 'conflicting';
    return this.isOwn(source) ? 'source' : 'current';
  }

  private async assertUsable(data: IdentityData, source: Source | null, isRegular: boolean): Promise<void> {
    const state = this.classify(data, source);
    const { isAccepted } = this.progressOf(data.roleId);
    // The regular's own files are the first data of an identity.
    if (state === 'missing' && !(source === null && isRegular))
      throw new Error('It has no complete copy of the data yet.');
    if (state === 'outdated' && !isAccepted) throw new Error('Its data is older than what the last holder wrote.');
    if (state === 'conflicting' && !isAccepted) throw new Error("Its data conflicts with the last holder's.");
    const isInPlace = this.isInPlace(data);
    for (const name of data.directories)
      await (isInPlace ? this.live.assertIntact(data.roleId, name) : this.live.resolveTarget(data.roleId, name));
  }

  /** Whether the services' directories hold newer data than any copy on this node. */
  private isInPlace(data: IdentityData): boolean {
    return (this.local.writtenEpoch(data) ?? 0) === this.local.newestEpoch(data);
  }

  private observeSource(progress: Progress, source: Source | null): void {
    const former = progress.source;
    progress.source = source;
    if (former?.machineId === source?.machineId && former?.epoch === source?.epoch) return;
    progress.running?.abort.abort(new Error('Another node has taken over.'));
    Object.assign(progress, { last: null, failure: null, owesLastChanges: false, isAccepted: false });
  }

  private async becomeSource(data: IdentityData, term: Term, epoch: number): Promise<void> {
    const { ledger, machineId } = this.options;
    const backup = await this.readBackupTimes(data);
    const source = { machineId: machineId() ?? '', epoch, ...(backup === '' ? {} : { backup }) };
    if (ledger.get(data.roleId).live?.epoch !== epoch) await ledger.update(data.roleId, { claimedEpoch: epoch });
    await this.writeRecord(term, JSON.stringify(source));
    await this.markWritten(data, epoch);
    this.observeSource(this.progressOf(data.roleId), source);
  }

  /**
   * Finishes a move whose record was written just before the agent died, and adds the directories that the identity
   * got while the source was not running it.
   */
  private async confirmOwnData(data: IdentityData, source: Source | null): Promise<void> {
    const { claimedEpoch, live } = this.options.ledger.get(data.roleId);
    if (source === null || !this.isOwn(source)) return;
    if (claimedEpoch === source.epoch || (live?.state === 'written' && live.epoch === source.epoch))
      await this.markWritten(data, source.epoch);
  }

  /** From here on, the services write, so the copy is older than their directories whatever its epoch. */
  private async markWritten({ roleId, directories }: IdentityData, epoch: number): Promise<void> {
    const { ledger } = this.options;
    const live = { state: 'written', epoch, directories } as const;
    if (JSON.stringify(ledger.get(roleId).live) !== JSON.stringify(live))
      await ledger.update(roleId, { live, copy: undefined, claimedEpoch: undefined });
  }

  private async readBackupTimes({ roleId, directories }: IdentityData): Promise<string> {
    const { catalogue, mirror, clock } = this.options;
    const progress = this.progressOf(roleId);
    if (progress.backup === null || clock.monotonicMs() - progress.backup.atMs >= CHECK_MS) {
      const entries = await catalogue.readDirectories();
      const markers = directories.flatMap((name) => entries.get(name)?.backupMarker ?? []);
      const times = await Promise.all(markers.map((file) => mirror.readChangeTime(file).catch(() => null)));
      progress.backup = { times: times.join('').replaceAll('\n', ' ').trim(), atMs: clock.monotonicMs() };
    }
    return progress.backup.times;
  }

  private async fetchLastChanges(data: IdentityData, source: Source, { cause, signal }: Term): Promise<void> {
    const progress = this.progressOf(data.roleId);
    const isPlanned = cause !== 'failure' && cause !== 'preemption';
    const mayLose = progress.isAccepted || !(isPlanned || progress.owesLastChanges);
    const limited = mayLose ? AbortSignal.any([signal, AbortSignal.timeout(FAILOVER.fetchMs)]) : signal;
    try {
      await this.fetch(data, source, { connectMs: mayLose ? FAILOVER.connectMs : CONNECT_MS, signal: limited });
    } catch (error) {
      if (!signal.aborted && (mayLose || (!isPlanned && error instanceof SourceUnavailable))) return;
      progress.owesLastChanges ||= isPlanned;
      progress.failure = messageOf(error);
      throw error;
    }
  }

  private async refresh(data: IdentityData, source: Source, signal: AbortSignal): Promise<void> {
    await this.fetch(data, source, { connectMs: CONNECT_MS, signal });
    this.progressOf(data.roleId).isAccepted = false;
    if (!this.options.isShared(data)) await this.local.load(data, signal);
  }

  private async fetch(data: IdentityData, source: Source, { connectMs, signal }: ConnectOptions): Promise<void> {
    const { mirror, connect, stallSeconds, isShared } = this.options;
    const { roleId } = data;
    if (this.local.newestEpoch(data) > source.epoch)
      throw new Error('This node has data from a later epoch than the source, and keeps it. Choose which data to use.');
    await mirror.assertInstalled();
    for (const name of data.directories) await this.live.resolveTarget(roleId, name);
    this.sender.interrupt(roleId);
    await this.local.writeCopy(data, source.epoch, signal, async (name, to, limited) => {
      const connection = await connect(roleId, name, source, { connectMs, signal: limited }).catch((cause: unknown) => {
        limited.throwIfAborted();
        throw new SourceUnavailable(messageOf(cause), { cause });
      });
      await mirror.fetch(connection, { to, like: this.local.copyPath(roleId, name), stallSeconds, signal: limited });
      await this.local.assertPlausible(roleId, name, to, isShared(data));
    });
  }

  private isDue(data: IdentityData): boolean {
    const { last } = this.progressOf(data.roleId);
    if (last?.key !== this.keyOf(data)) return true;
    const retryMs = Math.min(RETRY.longestMs, RETRY.firstMs * 2 ** (last.failures - 1));
    return this.options.clock.monotonicMs() - last.endedMs >= (last.failures > 0 ? retryMs : data.syncMinutes * 60_000);
  }

  private keyOf({ roleId, directories }: IdentityData): string {
    return JSON.stringify([this.progressOf(roleId).source, directories]);
  }

  private async stop(roleId: string): Promise<void> {
    const { running } = this.progressOf(roleId);
    running?.abort.abort(new Error('The copy was stopped.'));
    await running?.ended;
  }

  private readRecord(term: Term): string {
    return this.records.get(term.signal) ?? term.record ?? NO_SOURCE;
  }

  private async writeRecord(term: Term, record: string): Promise<void> {
    if (record === this.readRecord(term)) return;
    await term.writeRecord(record);
    this.records.set(term.signal, record);
  }

  private isOwn({ machineId }: Source): boolean {
    return machineId === this.options.machineId();
  }

  private progressOf(roleId: string): Progress {
    const progress = this.progress.get(roleId) ?? {
      source: undefined,
      running: null,
      last: null,
      failure: null,
      checked: null,
      backup: null,
      isTakingOver: false,
      owesLastChanges: false,
      isAccepted: false,
    };
    this.progress.set(roleId, progress);
    return progress;
  }
}
