import { setImmediate as yieldToTasks } from 'node:timers/promises';
import type { KeptStore, ObservedReplica } from '#libs/contracts';
import type { ReplicaPort } from '#libs/host';
import type { DrbdStatus } from '#libs/storage';
import { Log } from '../shared/log.js';
import { type CopyRecord, parseRecord } from '../storage/replica/copy-record.js';
import type { LostHolder } from '../storage/replica/dead-clients.js';
import { StoreDriver } from '../storage/replica/store-driver.js';
import { FakeClock } from './fake-clock.js';
import { documentOf } from './machine-rig.js';

const ROLE = { id: 'R' };
const STORE: KeptStore = {
  id: 'S',
  name: 'main',
  fsid: 1,
  backing: { kind: 'image', sizeBytes: 1 },
  clients: [],
  folders: [],
};
const UNCONNECTED: DrbdStatus = {
  connection: 'StandAlone',
  isPrimary: false,
  isPeerPrimary: false,
  disk: 'Consistent',
  peerDisk: 'DUnknown',
  isSuspended: false,
  syncPercent: null,
  writtenKib: 0,
  localRequests: 0,
  openRequests: 0,
};
export const IN_SYNC = { connection: 'Connected', disk: 'UpToDate', peerDisk: 'UpToDate' } as const;

/** The files of one copy. A copy that release 0.2 made has no id. */
export interface CopyFiles {
  hasImage: boolean;
  hasMetadata: boolean;
  copyId: string | null;
}
export const filesWith = (copyId: string | null): CopyFiles => ({ hasImage: true, hasMetadata: true, copyId });

/** The driver of the node `a`, whose partner is `b`. A test plays the kernel, the disk and the arbiter. */
export class StoreRig {
  readonly clock = new FakeClock();
  /** What the driver has done to the node, in order. */
  readonly actions: string[] = [];
  status: DrbdStatus | null = null;
  record: CopyRecord;
  isArbiterReachable = true;
  /** The node whose NFS client the last start did not wait for. */
  lostHolder: LostHolder | null = null;
  /** Everything that touches the store waits for this. */
  disk: Promise<void> = Promise.resolve();
  /** The questions that the fence handler will ask during a promotion, one after the other. */
  readonly questions: string[] = [];
  private attachedFiles: CopyFiles | null = null;
  private readonly term = new AbortController();
  private readonly driver: StoreDriver;

  constructor(
    public files: CopyFiles,
    record: Pick<CopyRecord, 'currentIds' | 'copyIds'>,
  ) {
    this.record = { isFinal: false, secret: 'ab', sizeBytes: 1, ...record };
    const partner = { machineId: 'b', name: 'b', address: '192.0.2.2' };
    const storeReplica = { ...ROLE, storeId: 'S', address: '192.0.2.1', partner, isFounder: false, isEnding: false };
    const document = { ...documentOf(1, { sections: { stores: [STORE], storeReplica } }), machineId: 'a' };
    this.driver = new StoreDriver({
      drbd: this.drbd(),
      service: {
        start: (_store, beforeStep) =>
          beforeStep({ kind: 'serve', name: '', store: '', isReplicated: true, reason: '' }),
        trouble: () => Promise.resolve(null),
        stop: () => this.disk.then(() => this.act('unmount')),
      },
      deadClients: {
        prepareDeletion: (_store, lostHolder) => () => Promise.resolve(void (this.lostHolder = lostHolder)),
      },
      isInGracePeriod: () => false,
      onStarted: () => undefined,
      document: () => document,
      clock: this.clock,
      log: new Log(
        'error',
        () => undefined,
        () => this.clock.now(),
      ),
    });
  }

  change(status: Partial<DrbdStatus>): void {
    this.status = { ...(this.status ?? UNCONNECTED), ...status };
  }

  /** Returns the trouble that the elector would report. */
  standBy(holderId: string | null = null): Promise<string | null> {
    const view = { isKnown: this.isArbiterReachable, holderId, epoch: 1, record: JSON.stringify(this.record) };
    return this.finish(this.driver.standBy(ROLE, view).catch((error: unknown) => String(error)));
  }

  activate({ isResumed = false, isAfterExpiry = false } = {}): Promise<void> {
    const writeRecord = (text: string): Promise<void> => {
      if (!this.isArbiterReachable) return Promise.reject(new Error('no majority'));
      this.record = parseRecord(text) ?? this.record;
      return Promise.resolve();
    };
    const term = { epoch: 1, record: JSON.stringify(this.record), writeRecord, signal: this.term.signal };
    const candidates = [{ machineId: 'b', name: 'b', addresses: ['192.0.2.2'], rank: 'regular' as const }];
    return this.finish(this.driver.activate({ ...ROLE, candidates }, { ...term, isResumed, isAfterExpiry }));
  }

  /** Checks once a second, as the elector does, and returns the last trouble. */
  async serve(seconds: number, eachSecond?: () => void): Promise<string | null> {
    let trouble = null;
    for (let second = 0; second < seconds; second += 1) {
      eachSecond?.();
      await this.pass(1000);
      trouble = await this.finish(this.driver.serve(ROLE));
    }
    return trouble;
  }

  deactivate(): Promise<void> {
    this.term.abort();
    return this.finish(this.driver.deactivate(ROLE));
  }

  dropStandby(): Promise<void> {
    return this.driver.dropStandby();
  }

  disconnect(): Promise<void> {
    return this.finish(this.driver.disconnect());
  }

  report(): ObservedReplica | undefined {
    return this.driver.report();
  }

  async pass(ms: number): Promise<void> {
    for (let passedMs = 0; passedMs < ms; passedMs += 250) {
      this.clock.pass(250);
      await yieldToTasks();
    }
  }

  /** Lets time pass until a call of the driver has ended. */
  private async finish<T>(call: Promise<T>): Promise<T> {
    const hasEnded = Promise.allSettled([call]).then(() => true);
    for (let ticks = 0; !(await Promise.race([hasEnded, yieldToTasks(false)])); ticks += 1) {
      if (ticks > 240) throw new Error('The call did not end within a minute.');
      this.clock.pass(250);
    }
    return call;
  }

  private act(action: string, status: Partial<DrbdStatus> = {}): Promise<void> {
    this.actions.push(action);
    this.change(status);
    return Promise.resolve();
  }

  private drbd(): ReplicaPort {
    return {
      status: () => this.status,
      configuredId: () => (this.status === null ? null : ROLE.id),
      metadataOf: () => (this.files.hasMetadata ? [{ replicaId: ROLE.id, path: '/S.R.drbd' }] : []),
      removeMetadata: () => this.act('remove metadata'),
      readCopyId: () => ({ copyId: this.files.copyId, path: '/S.R.drbd.id' }),
      writeCopyId: (_copy, copyId) => Promise.resolve(void (this.files.copyId = copyId)),
      isAttachedTo: () => Promise.resolve(this.attachedFiles === this.files),
      examine: () => Promise.resolve({ hasStore: this.files.hasImage, sizeBytes: 1 }),
      attach: () => {
        this.attachedFiles = this.files;
        if (this.files.hasImage && this.files.hasMetadata) return this.act('attach', UNCONNECTED);
        Object.assign(this.files, filesWith('fresh'));
        return this.act('create', { ...UNCONNECTED, disk: 'Inconsistent' });
      },
      connect: (_copy, yields) => this.act(yields ? 'connect and yield' : 'connect', { connection: 'WFConnection' }),
      disconnect: () => this.act('disconnect', { connection: 'StandAlone', peerDisk: 'DUnknown' }),
      disconnectGracefully: () => this.act('disconnect gracefully', { connection: 'StandAlone', peerDisk: 'DUnknown' }),
      promote: async () => {
        while (this.questions.length > 0) await this.clock.sleep(250);
        if (this.actions.at(-1) === 'refuse') throw new Error('Need access to UpToDate data');
        await this.act('promote', { isPrimary: true, isPeerPrimary: false, disk: 'UpToDate' });
      },
      demote: () => this.act('demote', { isPrimary: false }),
      resume: () => this.act('resume', { isSuspended: false }),
      readSizeBytes: () => 0,
      grow: () => Promise.resolve(),
      down: () => this.act('down'),
      prepareServer: () => this.act('prepare server'),
      resetServer: () => this.act('reset server'),
      questions: () => this.questions.slice(0, 1),
      answer: (_question, isGranted) => {
        this.questions.shift();
        this.actions.push(isGranted ? 'grant' : 'refuse');
      },
      watchQuestions: () => undefined,
      testWrite: () => this.disk,
      endUsers: () => undefined,
      unmount: () => this.act('unmount'),
    };
  }
}
