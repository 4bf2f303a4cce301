import { decodeTime } from 'ulid';
import { type LoneGround, type ObservedArbiter, VOTERS_NEEDED } from '#libs/contracts';
import { EtcdLeaseStore } from '#libs/etcd';
import { BackgroundProcesses } from '#libs/host';
import {
  type Condition,
  type Entry,
  type LeaseStore,
  type OwnVoter,
  readWithFirstEra,
  type Write,
} from '#libs/redundancy';
import type { ServiceStatus } from '../../daemons/supervised-program.js';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import { StateDirectory } from '../../shared/state-directory.js';
import { ArbiterPart } from './arbiter.part.js';
import { EtcdServer } from './etcd-server.js';
import { LoneVoter } from './lone-voter.js';

export interface ArbiterContext {
  readonly folder: StateDirectory;
  readonly bootId: string;
  readonly clock: Clock;
  readonly log: Log;
  readonly random: () => number;
  readonly readEtcdVersion: () => Promise<string | undefined>;
  readonly onService: (status: ServiceStatus, former: ServiceStatus['state'] | null) => void;
  readonly onChange: () => void;
}

/** This node's side of the arbiter, the etcd cluster that decides who holds each writer role. */
export interface Arbiter {
  readonly part: ArbiterPart;
  readonly store: LeaseStore;
  readonly voter: OwnVoter;
  aloneBy(): LoneGround | undefined;
  load(): Promise<void>;
  report(): ObservedArbiter | undefined;
  /** Transfers etcd's leadership from this node to a voter that is not avoided, if there is one. Never rejects. */
  leadElsewhere(avoidedIds?: readonly string[]): Promise<void>;
}

/**
 * Follows each commit with an empty write when there is no witness. An etcd that continues alone drops entries that it
 * does not know to be committed, and it learns of a commit only with the next write.
 */
class LastingStore extends EtcdLeaseStore {
  constructor(private readonly part: ArbiterPart) {
    super(() => part.paths());
  }

  override async read(prefix: string): Promise<readonly Entry[]> {
    const { id, epochOffset } = this.part.known().section;
    if (epochOffset === undefined) return super.read(prefix);
    const store = { read: super.read.bind(this), commit: this.commit.bind(this) };
    return readWithFirstEra(store, prefix, { offset: epochOffset, atMs: decodeTime(id) });
  }

  override async commit(conditions: readonly Condition[], writes: readonly Write[]): Promise<number | null> {
    const revision = await super.commit(conditions, writes);
    if (this.part.known().section.voters.length < VOTERS_NEEDED) await super.commit([], [{ key: 'none', value: null }]);
    return revision;
  }
}

export function composeArbiter(context: ArbiterContext): Arbiter {
  const { folder, bootId, clock, log, random, readEtcdVersion, onService, onChange } = context;
  const own = new StateDirectory(folder.pathOf('arbiter'));
  const server = new EtcdServer({
    folder: own,
    processes: new BackgroundProcesses(),
    bootId,
    clock,
    random,
    onChange: onService,
  });
  const lone = new LoneVoter(own, server, clock, log);
  const part = new ArbiterPart({ server, lone, clock, log, readEtcdVersion, onChange });
  return {
    part,
    store: new LastingStore(part),
    voter: {
      store: new EtcdLeaseStore(() => part.known().ownPaths),
      isOneOfTwo: () => part.isOneOfTwo(),
      hearsOthers: () => part.hearsOthers(),
      goAlone: (ground, mayStill) => part.goAlone(ground, mayStill),
    },
    aloneBy: () => lone.ground(),
    load: () => server.load().then(() => lone.load()),
    report: () => part.report(),
    leadElsewhere: (avoidedIds = []) => part.leadElsewhere(avoidedIds),
  };
}
