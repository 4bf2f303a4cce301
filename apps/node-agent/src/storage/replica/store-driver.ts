import { isDeepStrictEqual } from 'node:util';
import type { KeptStore, MachineState, ObservedReplica, WriterRole } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { ReplicaPort } from '#libs/host';
import type { RoleDriver, ArbiterView, Term } from '#libs/redundancy';
import { DRBD, type DrbdStatus, sourceOf } from '#libs/storage';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import { Mutex } from '../../shared/mutex.js';
import { oneLine } from '../../shared/one-line.js';
import { WakeableLoop } from '../../shared/wakeable-loop.js';
import { Chores } from './chores.js';
import { type CopyRecord, isPromotable, newCopyId, parseRecord, CopyRecordWriter } from './copy-record.js';
import type { DeadClients, LostHolder } from './dead-clients.js';
import { DiskWatch } from './disk-watch.js';
import { copyOf, newSecret, OwnCopy, type Replica } from './own-copy.js';
import { onDrbd, type StoreService } from './store-service.js';

type Role = Pick<WriterRole, 'id'> & Partial<Pick<WriterRole, 'candidates'>>;

interface Holding {
  readonly term: Term;
  readonly recordWriter: CopyRecordWriter;
  /** Runs the steps of the record's writer. */
  readonly recordLoop: WakeableLoop;
  isPromoted: boolean;
  isStarted: boolean;
}

export interface StoreDriverOptions {
  readonly drbd: ReplicaPort;
  readonly service: Pick<StoreService, 'start' | 'trouble' | 'stop'>;
  readonly deadClients: Pick<DeadClients, 'prepareDeletion'>;
  readonly isInGracePeriod: () => boolean;
  /** Called when this node has begun to serve the store. */
  readonly onStarted: () => void;
  readonly document: () => MachineState | null;
  readonly clock: Clock;
  readonly log: Log;
}

const WATCH_MS = 250;
/** How long a node that shuts down waits for its partner to become the DRBD primary. */
const PROMOTION_MS = 10_000;
const ENDED = 'The store no longer has a replica.';

/** Why the store is not served, or the fault of a disk that DRBD works around. */
type Trouble = string | { readonly bypassedFault: string } | null;

const isBypassed = (trouble: Trouble) => typeof trouble === 'object' && trouble !== null;

const describeDiskFault = ({ store }: Replica): string => `${sourceOf(store)} has failed: see dmesg.`;

/** A DRBD primary without a usable disk reads and writes over the replication link. */
const usesPartnerDisk = (status: DrbdStatus | null): boolean =>
  status?.isPrimary === true && !isPromotable(status) && status.peerDisk === 'UpToDate';

function findLostHolder({ candidates = [] }: Role, { partner }: Replica, term: Term): LostHolder | null {
  if (term.isAfterExpiry !== true || term.isResumed === true) return null;
  return candidates.find(({ machineId }) => machineId === partner.machineId) ?? null;
}

/** Drives the writer role `store`. Its holder is the DRBD primary and runs the NFS server. */
export class StoreDriver implements RoleDriver {
  private readonly mutex = new Mutex();
  private readonly chores: Chores;
  private readonly copy: OwnCopy;
  private readonly disk: DiskWatch;
  private holding: Holding | null = null;
  /** Why a store that this node has given up cannot be unmounted yet. */
  private releaseHang: string | null = null;
  private isDiskOnlyFault = false;
  /** The arbiter's record as this node saw it last while it stood by. */
  private standbyRecord: CopyRecord | null = null;

  constructor(private readonly options: StoreDriverOptions) {
    this.chores = new Chores(options);
    this.copy = new OwnCopy(options.drbd, this.chores);
    this.disk = new DiskWatch(options.drbd, options.clock);
  }

  standBy(role: Role, sight: ArbiterView): Promise<string | null> {
    if (this.releaseHang !== null) return Promise.resolve(this.releaseHang);
    return this.mutex.run(async () => {
      const { drbd } = this.options;
      const replica = this.replica();
      if (replica?.id !== role.id) return ENDED;
      if (drbd.configuredId() !== role.id) await this.retire();
      else if (drbd.status()?.isPrimary === true) await this.release();
      this.refuseQuestions();
      const record = parseRecord(sight.record);
      this.standbyRecord = sight.isKnown ? record : null;
      if (record === null && replica.isFounder && sight.isKnown) return this.whyNotFound(replica);
      await this.copy.attach(replica, record, sight.isKnown);
      if (!sight.isKnown) return 'The arbiter is unreachable.';
      if (record === null) return 'The arbiter does not know yet which copy is the newest.';
      const fault = await this.copy.keepLink(replica, record).then(() => null, messageOf);
      if (sight.holderId === replica.partner.machineId) await this.prepareServer(replica);
      const [isListed, status] = [await this.copy.isListed(replica, record), drbd.status()];
      if (isListed && isPromotable(status)) return null;
      if (typeof status?.syncPercent === 'number') return 'Its copy is being brought up to date.';
      const { name, address } = replica.partner;
      const way = status?.peerDisk === 'DUnknown' ? `DRBD cannot reach ${address}, port ${DRBD.port}.` : '';
      return `Its copy may lack writes that ${name} has acknowledged. ${fault ?? way}`.trim();
    });
  }

  activate(role: Role, term: Term): Promise<void> {
    return this.mutex.run(async () => {
      const { service, deadClients, clock, onStarted } = this.options;
      const replica = this.replica();
      if (replica?.id !== role.id) throw new Error(ENDED);
      if (this.holding?.term === term) return;
      const deleteDeadClients = deadClients.prepareDeletion(replica.store, findLostHolder(role, replica, term));
      const record = parseRecord(term.record);
      const holding = await (record === null ? this.found(replica, term) : this.takeOver(replica, term, record));
      if (holding.recordWriter.confirmed === null) void holding.recordLoop.wake();
      while (holding.recordWriter.confirmed === null && !term.signal.aborted) await clock.sleep(10);
      term.signal.throwIfAborted();
      term.finishStep?.('Promote the DRBD device');
      holding.isPromoted = true;
      this.disk.writeFault = null;
      const isServing = term.isResumed === true && (await service.trouble(replica.store.name)) === null;
      if (!isServing) await this.startServer(this.replica() ?? replica, term, deleteDeadClients);
      holding.isStarted = true;
      onStarted();
    });
  }

  isStarting(): boolean {
    return this.holding?.isStarted === false && !this.holding.term.signal.aborted;
  }

  findClientWait(): Promise<string | null> {
    return Promise.resolve(this.options.isInGracePeriod() ? 'Let the NFS clients reclaim their locks' : null);
  }

  /** The kernel then asks whether it may write alone, as it does after its own timeout. */
  async dropStandby(): Promise<void> {
    const { drbd } = this.options;
    const status = this.kept() === null || this.holding === null ? null : drbd.status();
    if (isPromotable(status) && status?.peerDisk !== 'DUnknown') await drbd.disconnect();
  }

  async serve(role: Role): Promise<string | null> {
    let trouble: Trouble = null;
    try {
      trouble = await this.checkUnlessHanging(role);
      return isBypassed(trouble) ? trouble.bypassedFault : trouble;
    } finally {
      this.isDiskOnlyFault = isBypassed(trouble);
    }
  }

  private async checkUnlessHanging(role: Role): Promise<Trouble> {
    const hang = this.disk.findHang();
    if (hang !== null) return hang;
    const check = this.mutex.run(() => this.checkService(role));
    return (await this.disk.awaitEndOrHang(check)) ?? check;
  }

  /**
   * A store that hangs cannot be unmounted, so the role is released without waiting for that. This is safe: the gate
   * is shut, and the next holder disconnects from this node, which suspends its writes.
   */
  async deactivate(role: Role): Promise<void> {
    const { drbd } = this.options;
    const release = this.mutex.run(async () => {
      // The term of an earlier agent process can end before this process has been activated for it.
      const isPrimary = drbd.configuredId() === role.id && drbd.status()?.isPrimary === true;
      if (this.holding !== null || isPrimary) await this.release();
    });
    this.releaseHang = await this.disk.awaitEndOrHang(release);
    if (this.releaseHang === null) return release;
    void Promise.allSettled([release]).then(() => (this.releaseHang = null));
  }

  forget(role: Role): Promise<void> {
    return this.mutex.run(async () => {
      if (this.holding?.term.signal.aborted === true) await this.release();
      if (this.options.drbd.configuredId() === role.id) await this.retire();
    });
  }

  /**
   * Removes a replica that is no longer in the document, even if it was dropped from the document while the agent was
   * down. Returns false if the store's writer role has to end first.
   */
  settle(): Promise<boolean> {
    return this.mutex.run(async () => {
      if (this.holding !== null) return false;
      if (this.replica() === null) await this.retire();
      return true;
    });
  }

  /**
   * Disconnects the copy before this node shuts down. Otherwise the holder would suspend its writes until it has fenced
   * a partner that merely left. Call this after the role has ended here, because a standby would connect again.
   */
  disconnect(): Promise<void> {
    return this.mutex.run(async () => {
      const { drbd, clock } = this.options;
      const isConnectedSecondary = (): boolean => {
        const status = drbd.configuredId() === null ? null : drbd.status();
        return status !== null && !status.isPrimary && status.peerDisk !== 'DUnknown';
      };
      // A partner that is promoted without a connection has to fence this node too.
      const untilMs = clock.monotonicMs() + PROMOTION_MS;
      while (isConnectedSecondary() && drbd.status()?.isPeerPrimary !== true && clock.monotonicMs() < untilMs)
        await clock.sleep(WATCH_MS);
      if (isConnectedSecondary()) await drbd.disconnectGracefully();
    });
  }

  /** Returns the replicated store if it may be mounted now, or null if nothing may be touched. */
  kept(): KeptStore[] | null {
    const [replica, { holding }] = [this.replica(), this];
    if (replica === null) return null;
    if (holding !== null) return holding.isPromoted && !holding.term.signal.aborted ? [onDrbd(replica.store)] : null;
    const { floatingAddress: _later, ...plain } = replica.store;
    return this.isPlain(replica) ? [plain] : null;
  }

  report(): ObservedReplica | undefined {
    const { drbd } = this.options;
    const replica = this.replica();
    if (replica === null) return undefined;
    const status = drbd.configuredId() === replica.id ? drbd.status() : null;
    const record = this.holding?.recordWriter.confirmed;
    return {
      id: replica.id,
      isWhole: isPromotable(status) || status?.disk === 'Outdated',
      isInSync: (record ?? this.standbyRecord)?.currentIds.length === 2,
      syncPercent: status?.syncPercent ?? null,
      isHeir: replica.isEnding && (record?.isFinal ?? this.isPlain(replica)),
      ...(usesPartnerDisk(status)
        ? { bypassedDiskFault: describeDiskFault(replica), isDiskOnlyFault: this.isDiskOnlyFault }
        : {}),
      ...(this.copy.growthFault === null ? {} : { growthFault: oneLine(this.copy.growthFault, 300) }),
    };
  }

  private async startServer({ store }: Replica, term: Term, deleteDeadClients: () => Promise<void>): Promise<void> {
    const { service } = this.options;
    await service.start(onDrbd(store), async ({ kind }) => {
      term.signal.throwIfAborted();
      if (kind !== 'serve') return;
      term.finishStep?.('Mount the store');
      await deleteDeadClients();
    });
    const trouble = await service.trouble(store.name);
    if (trouble !== null) throw new Error(trouble);
    term.finishStep?.('Start the NFS server');
  }

  private async checkService(role: Role): Promise<Trouble> {
    const { drbd, service } = this.options;
    const [replica, record] = [this.replica(), this.holding?.recordWriter.confirmed ?? null];
    if (replica?.id !== role.id) return null;
    // Ignore errors: the store is served even without the replication link, and the partner reports that its copy is
    // behind.
    if (record !== null) await this.copy.keepLink(replica, record).catch(() => undefined);
    const status = drbd.status();
    const diskFault = isPromotable(status) ? null : describeDiskFault(replica);
    if (diskFault !== null && !usesPartnerDisk(status)) return diskFault;
    if (status?.isSuspended === true) return 'Writes wait until the arbiter knows that the replica is behind.';
    const trouble = await service.trouble(replica.store.name);
    if (trouble === null && this.kept() !== null) this.disk.writeIfDue(replica.store.name);
    return trouble ?? this.disk.writeFault ?? (diskFault === null ? null : { bypassedFault: diskFault });
  }

  private replica(): Replica | null {
    const document = this.options.document();
    const section = document?.sections?.storeReplica;
    const store = document?.sections?.stores?.find(({ id }) => id === section?.storeId);
    return document && section && store ? { ...section, store, ownId: document.machineId } : null;
  }

  /** Whether DRBD has not been set up under the store yet, so that it is still served unreplicated. */
  private isPlain({ isFounder, storeId }: Replica): boolean {
    return isFounder && this.holding === null && this.options.drbd.metadataOf(storeId).length === 0;
  }

  /** A failure is only logged, because a failover does whatever is still missing. */
  private async prepareServer(replica: Replica): Promise<void> {
    const { drbd } = this.options;
    if (drbd.configuredId() !== replica.id) return;
    await this.chores.atTimes(replica, 'prepare', () => drbd.prepareServer(replica.store)).catch(() => undefined);
  }

  private async whyNotFound(replica: Replica): Promise<string | null> {
    const { drbd, service } = this.options;
    if (this.copy.hasMetadata(replica) || this.copy.hasMetadata({ ...replica, id: replica.store.heirOf ?? '' })) {
      // This metadata is left over from a setup that never reached the partner, or from the previous replica.
      await this.retire();
      await drbd.removeMetadata(replica.storeId);
    }
    if (replica.isEnding) return ENDED;
    await this.chores.recent(replica, 'found');
    const trouble = await service.trouble(replica.store.name);
    if (trouble === null)
      await this.chores.atTimes(replica, 'examine', () => drbd.examine(replica.store).then(() => undefined));
    return trouble;
  }

  private async found(replica: Replica, term: Term): Promise<Holding> {
    const { drbd, service } = this.options;
    const { hasStore, sizeBytes } = await drbd.examine(replica.store);
    // In the meantime, this node may have reported that the store stays unreplicated.
    if (this.replica()?.isEnding !== false) throw new Error(ENDED);
    if (!hasStore || !this.isPlain(replica)) throw new Error('This node does not have the first copy.');
    const copyIds = { [replica.ownId]: newCopyId() };
    const record = { currentIds: [replica.ownId], copyIds, isFinal: false, secret: newSecret(), sizeBytes };
    const holding = this.hold(replica, term, record);
    await this.chores.attempt(replica, 'found', async () => {
      await service.stop();
      await drbd.attach(copyOf(replica, record));
      const stored = await this.copy.recordOwnId(replica, record);
      if (!isDeepStrictEqual(stored, record))
        throw new Error('The id of the copy could not be written. Is the disk full?');
      await this.promote(term, true);
    });
    return holding;
  }

  private async takeOver(replica: Replica, term: Term, record: CopyRecord): Promise<Holding> {
    const { drbd } = this.options;
    if (!(await this.copy.isListed(replica, record))) throw new Error('Its copy may lack acknowledged writes.');
    const holding = this.hold(replica, term, await this.copy.recordOwnId(replica, record));
    // The partner's agent has lost the lease, but its kernel is still primary. Cutting the link makes that kernel
    // suspend all writes.
    if (drbd.status()?.isPeerPrimary === true) await drbd.disconnect();
    await this.promote(term, false);
    return holding;
  }

  /**
   * During a promotion, DRBD runs the fence handler, which waits without a limit for this agent's permission to write
   * alone. If the role is lost meanwhile, that permission is refused, so that the promotion ends.
   */
  private async promote({ signal }: Term, isFirst: boolean): Promise<void> {
    const refusing = this.watch(() => {
      if (signal.aborted) this.refuseQuestions();
      return Promise.resolve();
    });
    await this.options.drbd.promote(isFirst).finally(() => refusing.stop());
  }

  private refuseQuestions(): void {
    const { drbd } = this.options;
    for (const question of drbd.questions()) drbd.answer(question, false);
  }

  /**
   * Maintains the record in parallel with all other work, because any of that work may be waiting for the suspended
   * disk.
   */
  private hold({ ownId, partner }: Replica, term: Term, record: CopyRecord): Holding {
    const recordWriter = new CopyRecordWriter(this.options.drbd, term, { ownId, partnerId: partner.machineId }, record);
    const recordLoop = this.watch(() => recordWriter.step(this.replica()?.isEnding === true), term.signal);
    this.options.drbd.watchQuestions(() => void recordLoop.wake(), term.signal);
    this.standbyRecord = null;
    this.holding = { term, recordWriter, recordLoop, isPromoted: false, isStarted: false };
    return this.holding;
  }

  /**
   * Stops serving the store and demotes it. A suspended disk cannot be unmounted, so its I/O is resumed first. No
   * client sees the resumed writes acknowledged, because the gate is closed and local processes have been killed. If
   * the partner takes over, those writes are overwritten.
   */
  private async release(): Promise<void> {
    const { drbd, service } = this.options;
    const thawing = this.watch(async () => {
      if (drbd.status()?.isSuspended !== true) return;
      const store = this.replica()?.store.name;
      if (store !== undefined) drbd.endUsers(store);
      await drbd.disconnect();
      await drbd.resume();
    });
    try {
      await service.stop();
      this.refuseQuestions();
      if (drbd.status()?.isPrimary === true) await drbd.demote();
      this.holding = null;
    } finally {
      await thawing.stop();
    }
  }

  private async retire(): Promise<void> {
    const { drbd } = this.options;
    if (drbd.configuredId() === null) return;
    if (drbd.status()?.isPrimary === true) await this.release();
    await drbd.resetServer();
    await drbd.down();
  }

  /** Repeats a step until the loop is stopped or the signal is aborted. */
  private watch(step: () => Promise<void>, signal?: AbortSignal): WakeableLoop {
    const { clock, log } = this.options;
    let last: string | null = null;
    const work = async (): Promise<void> => {
      if (signal?.aborted === true) return void loop.stop();
      const error = await step().then(() => null, messageOf);
      if (error !== null && error !== last) log.warn('the replicated store is waiting', { error });
      last = error;
    };
    const loop = new WakeableLoop({ name: 'watching the replicated store', intervalMs: WATCH_MS, clock, log, work });
    loop.start();
    return loop;
  }
}
