import { randomBytes } from 'node:crypto';
import type { KeptStore, MachineState, ObservedReplica, StoreReplicaSection, WriterRole } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { ReplicaCopy, ReplicaPort } from '#libs/host';
import type { RoleDriver, RoleSight, Term } from '#libs/redundancy';
import { DRBD, sourceOf } from '#libs/storage';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import { Mutex } from '../../shared/mutex.js';
import { oneLine } from '../../shared/one-line.js';
import { type CopyRecord, isPromotable, parseRecord, RecordKeeper } from './copy-record.js';
import { onDrbd, type StoreService } from './store-service.js';

type Role = Pick<WriterRole, 'id'>;

interface Replica extends StoreReplicaSection {
  readonly ownId: string;
  readonly store: KeptStore;
}

interface Holding {
  readonly term: Term;
  readonly keeper: RecordKeeper;
  isPromoted: boolean;
}

export interface StoreDriverOptions {
  readonly drbd: ReplicaPort;
  readonly service: Pick<StoreService, 'keep' | 'trouble' | 'stop'>;
  readonly document: () => MachineState | null;
  readonly clock: Clock;
  readonly log: Log;
}

const WATCH_MS = 250;
/** Between two attempts. Each founding interrupts the store. */
const AGAIN_MS = { connect: 3000, grow: 5000, examine: 10_000, attach: 30_000, found: 600_000 } as const;
type Chore = keyof typeof AGAIN_MS;
const ENDED = 'The store has no replica any more.';

const newSecret = (): string => randomBytes(24).toString('hex');
const copyOf = ({ id, store, address, partner }: Replica, record: CopyRecord | null): ReplicaCopy => ({
  ...{ replicaId: id, store },
  link: { address, peerAddress: partner.address, secret: record?.secret ?? newSecret() },
});

/** The writer role `store`: its holder is DRBD's primary, and the NFS server. */
export class StoreDriver implements RoleDriver {
  private readonly mutex = new Mutex();
  private readonly chores = new Map<string, { readonly atMs: number; readonly done: Promise<void> }>();
  private holding: Holding | null = null;
  private growthFault: string | null = null;

  constructor(private readonly options: StoreDriverOptions) {}

  standBy(role: Role, sight: RoleSight): Promise<string | null> {
    return this.mutex.run(async () => {
      const { drbd } = this.options;
      const replica = this.replica();
      if (replica?.id !== role.id) return ENDED;
      if (drbd.configuredId() !== role.id) await this.retire();
      else if (drbd.status()?.isPrimary === true) await this.release();
      for (const question of drbd.questions()) drbd.answer(question, false);
      const record = parseRecord(sight.record);
      if (record === null && replica.isFounder && sight.isKnown) return this.whyNotFound(replica);
      if (record !== null || this.hasMetadata(replica)) await this.attach(replica, record);
      if (!sight.isKnown) return 'The arbiter cannot be asked.';
      if (record === null) return 'The arbiter does not know yet which copy is the newest.';
      const fault = await this.keepLink(replica, record).then(() => null, messageOf);
      const status = drbd.status();
      if (record.currentIds.includes(replica.ownId) && isPromotable(status)) return null;
      if (typeof status?.syncPercent === 'number') return 'Its copy is being brought up to date.';
      const { name, address } = replica.partner;
      const way = status?.peerDisk === 'DUnknown' ? `DRBD does not reach ${address}, port ${DRBD.port}.` : '';
      return `Its copy may lack what ${name} has acknowledged. ${fault ?? way}`.trim();
    });
  }

  activate(role: Role, term: Term): Promise<void> {
    return this.mutex.run(async () => {
      const { service, document, clock } = this.options;
      const replica = this.replica();
      if (replica?.id !== role.id) throw new Error(ENDED);
      if (this.holding?.term === term) return;
      const record = parseRecord(term.record);
      const holding = await (record === null ? this.found(replica, term) : this.takeOver(replica, term, record));
      while (holding.keeper.confirmed === null && !term.signal.aborted) await clock.sleep(50);
      term.signal.throwIfAborted();
      holding.isPromoted = true;
      const { failures } = await service.keep(document(), () => this.kept());
      const trouble = await service.trouble(replica.store.name);
      if (trouble !== null) throw new Error(failures[0]?.message ?? trouble);
    });
  }

  serve(role: Role): Promise<string | null> {
    return this.mutex.run(async () => {
      const { drbd, service } = this.options;
      const [replica, record] = [this.replica(), this.holding?.keeper.confirmed ?? null];
      if (replica?.id !== role.id) return null;
      // It serves without the link, too; the partner tells that it is behind.
      if (record !== null) await this.keepLink(replica, record).catch(() => undefined);
      const status = drbd.status();
      if (!isPromotable(status)) return `${sourceOf(replica.store)} has failed: see dmesg.`;
      if (status?.isSuspended === true) return 'Writes wait until the arbiter knows that the replica is behind.';
      return service.trouble(replica.store.name);
    });
  }

  deactivate(): Promise<void> {
    return this.mutex.run(async () => {
      if (this.holding !== null) await this.release();
    });
  }

  forget(role: Role): Promise<void> {
    return this.mutex.run(async () => {
      if (this.holding?.term.signal.aborted === true) await this.release();
      if (this.options.drbd.configuredId() === role.id) await this.retire();
    });
  }

  /** Clears away a replica that is in no document, also one that went while no agent ran. False: its role has to end first. */
  settle(): Promise<boolean> {
    return this.mutex.run(async () => {
      if (this.holding !== null) return false;
      if (this.replica() === null) await this.retire();
      return true;
    });
  }

  /** What may be mounted now of a replicated store; null: nothing may be touched. */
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
    const record = this.holding?.keeper.confirmed;
    return {
      id: replica.id,
      isWhole: isPromotable(status) || status?.disk === 'Outdated',
      isInSync: record?.currentIds.length === 2,
      syncPercent: status?.syncPercent ?? null,
      isHeir: replica.isEnding && (record?.isFinal ?? this.isPlain(replica)),
      ...(this.growthFault === null ? {} : { growthFault: oneLine(this.growthFault, 300) }),
    };
  }

  private replica(): Replica | null {
    const document = this.options.document();
    const section = document?.sections?.storeReplica;
    const store = document?.sections?.stores?.find(({ id }) => id === section?.storeId);
    return document && section && store ? { ...section, store, ownId: document.machineId } : null;
  }

  private hasMetadata({ id, storeId }: Replica): boolean {
    return this.options.drbd.metadataOf(storeId).some(({ replicaId }) => replicaId === id);
  }

  /** DRBD has not been put below it yet: it is served as it was. */
  private isPlain({ isFounder, storeId }: Replica): boolean {
    return isFounder && this.holding === null && this.options.drbd.metadataOf(storeId).length === 0;
  }

  private async whyNotFound(replica: Replica): Promise<string | null> {
    const { drbd, service } = this.options;
    if (this.hasMetadata(replica) || this.hasMetadata({ ...replica, id: replica.store.heirOf ?? '' })) {
      // Left by a founding that the partner never heard of, or by the replica before this one.
      await this.retire();
      await drbd.removeMetadata(replica.storeId);
    }
    if (replica.isEnding) return ENDED;
    await this.recent(replica, 'found');
    const trouble = await service.trouble(replica.store.name);
    if (trouble === null)
      await this.atTimes(replica, 'examine', () => drbd.examine(replica.store).then(() => undefined));
    return trouble;
  }

  private async found(replica: Replica, term: Term): Promise<Holding> {
    const { drbd, service } = this.options;
    const { hasStore, sizeBytes } = await drbd.examine(replica.store);
    // It may have said meanwhile that the store stays as it is.
    if (this.replica()?.isEnding !== false) throw new Error(ENDED);
    if (!hasStore || !this.isPlain(replica)) throw new Error('This machine does not have the first copy.');
    const record = { currentIds: [replica.ownId], isFinal: false, secret: newSecret(), sizeBytes };
    const holding = this.hold(replica, term, record);
    await this.attempt(replica, 'found', async () => {
      await service.stop();
      await drbd.attach(copyOf(replica, record));
      await drbd.promote(true);
    });
    return holding;
  }

  private async takeOver(replica: Replica, term: Term, record: CopyRecord): Promise<Holding> {
    const { drbd } = this.options;
    if (!record.currentIds.includes(replica.ownId)) throw new Error('Its copy may lack acknowledged writes.');
    const holding = this.hold(replica, term, record);
    // The partner's agent has lost the lease and its kernel goes on: without the link that one suspends all writes.
    if (drbd.status()?.isPeerPrimary === true) await drbd.disconnect();
    await drbd.promote(false);
    return holding;
  }

  /** The record is kept beside all other work, since any of that may be waiting for the suspended disk. */
  private hold({ ownId, partner }: Replica, term: Term, record: CopyRecord): Holding {
    const keeper = new RecordKeeper(this.options.drbd, term, { ownId, partnerId: partner.machineId }, record);
    void this.watch(term.signal, () => keeper.step(this.replica()?.isEnding === true));
    this.holding = { term, keeper, isPromoted: false };
    return this.holding;
  }

  private async attach(replica: Replica, record: CopyRecord | null): Promise<void> {
    const { drbd } = this.options;
    if (drbd.configuredId() === replica.id && (drbd.status()?.disk ?? 'Diskless') !== 'Diskless') return;
    await this.atTimes(replica, 'attach', async () => {
      const neededBytes = record?.sizeBytes ?? 0;
      if (replica.store.backing.kind === 'device' && (await drbd.examine(replica.store)).sizeBytes < neededBytes) {
        throw new Error(`${sourceOf(replica.store)} is too small: the store has ${neededBytes} bytes.`);
      }
      await drbd.attach(copyOf(replica, record));
    });
  }

  private async keepLink(replica: Replica, record: CopyRecord): Promise<void> {
    const { drbd } = this.options;
    const [status, copy] = [drbd.status(), copyOf(replica, record)];
    if (status?.connection === 'StandAlone') {
      const yields = !status.isPrimary && !record.currentIds.includes(replica.ownId);
      await this.atTimes(replica, 'connect', () => drbd.connect(copy, yields));
    } else if (status?.connection === 'Connected' && (status.isPrimary || status.isPeerPrimary)) {
      this.growthFault = await this.atTimes(replica, 'grow', () => drbd.grow(copy)).then(() => null, messageOf);
    }
  }

  /**
   * A suspended disk cannot be unmounted, so it is let go on. Nobody hears of those writes: the gate is shut, and programs of this
   * machine are killed first. If the partner takes over, they are overwritten.
   */
  private async release(): Promise<void> {
    const { drbd, service } = this.options;
    const over = new AbortController();
    const thawing = this.watch(over.signal, async () => {
      if (drbd.status()?.isSuspended !== true) return;
      const store = this.replica()?.store.name;
      if (store !== undefined) drbd.endUsers(store);
      await drbd.disconnect();
      await drbd.resume();
    });
    try {
      await service.stop();
      for (const question of drbd.questions()) drbd.answer(question, false);
      if (drbd.status()?.isPrimary === true) await drbd.demote();
      this.holding = null;
    } finally {
      over.abort();
      await thawing;
    }
  }

  private async retire(): Promise<void> {
    const { drbd } = this.options;
    if (drbd.configuredId() === null) return;
    if (drbd.status()?.isPrimary === true) await this.release();
    await drbd.down();
  }

  private async watch(signal: AbortSignal, step: () => Promise<void>): Promise<void> {
    const { clock, log } = this.options;
    let last: string | null = null;
    while (!signal.aborted) {
      const error = await step().then(() => null, messageOf);
      if (error !== null && error !== last) log.warn('the replicated store waits', { error });
      last = error;
      await clock.sleep(WATCH_MS, signal);
    }
  }

  /** Until it is due again, the outcome is that of the last attempt. */
  private atTimes(replica: Replica, chore: Chore, work: () => Promise<void>): Promise<void> {
    return this.recent(replica, chore) ?? this.attempt(replica, chore, work);
  }

  private recent({ id }: Replica, chore: Chore): Promise<void> | undefined {
    const last = this.chores.get(`${id} ${chore}`);
    return last && this.options.clock.monotonicMs() - last.atMs < AGAIN_MS[chore] ? last.done : undefined;
  }

  private attempt({ id }: Replica, chore: Chore, work: () => Promise<void>): Promise<void> {
    const { clock, log } = this.options;
    const done = work();
    done.catch((error: unknown) => log.warn('work on the replica has failed', { chore, error: messageOf(error) }));
    this.chores.set(`${id} ${chore}`, { atMs: clock.monotonicMs(), done });
    return done;
  }
}
