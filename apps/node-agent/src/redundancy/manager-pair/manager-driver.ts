import type { ManagerPairSection, WriterRole } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { RoleDriver, ArbiterView, Term } from '#libs/redundancy';
import type { RestartOutcome } from '../../daemons/running-program.js';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import { Mutex } from '../../shared/mutex.js';
import { oneLine } from '../../shared/one-line.js';
import { Follower } from './follower.js';
import type { Readiness } from './local-manager.js';
import type { VersionChange } from './major-upgrade.js';
import type { Pair, PairMachine } from './pair-machine.js';
import { type PairRecord, parseRecord } from './pair-state.js';
import { Synchrony } from './synchrony.js';

type Role = Pick<WriterRole, 'id'> & Partial<Pick<WriterRole, 'leaseSeconds'>>;

/** How long the manager may fail to serve before the role should move to the other node. */
const PATIENCE_MS = { start: 180_000, restart: 30_000 };
/** A standby manager does not answer for some seconds while it loads its code. A longer lease extends this. */
const SILENCE_MS = 15_000;
/** The pause between two attempts to create the pair. It is long because each attempt interrupts the manager. */
const FOUND_AGAIN_MS = 600_000;
/** If this node has seen no holder for this long, its partner may have continued alone. */
const NO_HOLDER_MS = 30_000;
const FILES_EVERY_MS = 60_000;
const ENDED = 'The pair has ended.';
const DEAD_QUEUE = 'Its Redis does not answer: systemctl status directorate-redis';

function whyNotServing(readiness: Readiness | null): string | null {
  if (readiness?.writes === 'failing') return 'Its database accepts no writes.';
  if (readiness?.queue === 'unreachable') return DEAD_QUEUE;
  return readiness?.status === 'ready' ? null : 'Its manager does not serve: directorate-manager doctor';
}

/** Drives the writer role `manager`. Its holder runs the primary database and the active manager. */
export class ManagerDriver implements RoleDriver {
  private readonly mutex = new Mutex();
  private readonly follower: Follower;
  private synchrony: Synchrony | null = null;
  private founding = { failure: '', againAtMs: -Infinity };
  private managerDueAtMs = 0;
  private unservedSinceMs: number | null = null;
  private holderSeenAtMs = -Infinity;
  private standbySeenAtMs = -Infinity;
  private queueSeenAtMs = -Infinity;
  private silenceMs = SILENCE_MS;
  private lastTrouble: string | null = null;
  private filesDueAtMs = -Infinity;
  private readonly upgrades = new Mutex();
  /** True while the manager stands by, because its data is copied to another version of PostgreSQL. */
  private isPaused = false;

  constructor(
    private readonly machine: PairMachine,
    private readonly pair: () => Pair | null,
    private readonly clock: Clock,
    private readonly log: Log,
    private readonly lostMajority: () => string | null = () => null,
  ) {
    this.follower = new Follower(machine, clock);
  }

  standBy(role: Role, view: ArbiterView): Promise<string | null> {
    this.silenceMs = Math.max(SILENCE_MS, (role.leaseSeconds ?? 0) * 1000);
    return this.troubleOf(role, ENDED, async (pair) => {
      const { machine, follower } = this;
      // The notice is only for people, so a failure to write it must not keep this node from taking over.
      await machine.manager.writeNotice(this.noticeFor(pair, view)).catch(() => undefined);
      if (follower.isBusy()) return follower.describeProgress(pair);
      const record = parseRecord(view.record);
      if (machine.hasDataOf(pair.id)) await this.fence(pair);
      if (!view.isKnown) return 'The arbiter is unreachable.';
      if (record === null) return this.whyNotFound(pair);
      const isLed = view.holderId === pair.partner.machineId;
      if (isLed) this.holderSeenAtMs = this.clock.monotonicMs();
      if (this.hasAllCommits(pair, record)) {
        return (await this.keepReady(pair)) ?? (isLed ? this.whyUnfitToRelieve() : null);
      }
      if (!isLed || record.epoch !== view.epoch)
        return `Its database may lack changes that ${pair.partner.name} has confirmed.`;
      // A rewind that fails for lack of space would turn into a clone, which needs even more.
      const fullDisk = await machine.describeFullDisk();
      if (fullDisk !== null) return fullDisk;
      await follower.step(pair, record);
      return follower.describeProgress(pair);
    });
  }

  activate(role: Role, term: Term): Promise<void> {
    return this.mutex.run(async () => {
      const { machine } = this;
      const pair = this.livingPair(role);
      if (pair === null) throw new Error(ENDED);
      if (this.synchrony?.term.epoch === term.epoch) return;
      const record = parseRecord(term.record);
      const isEntitled = record === null ? this.mayFound(pair) : this.hasAllCommits(pair, record);
      if (!isEntitled || this.follower.isBusy()) throw new Error('Its database may lack confirmed changes.');
      if (term.isResumed === true && record?.epoch === term.epoch && !machine.database.isStandby()) {
        // A promotion would disconnect the standby and take the manager's lease away.
        this.synchrony = new Synchrony(machine.database, pair.member.machineId, term, this.clock);
        this.synchrony.resume(record);
        this.managerDueAtMs = this.clock.monotonicMs() + PATIENCE_MS.restart;
        return;
      }
      if (!machine.hasDataOf(pair.id)) await this.found(pair, term);
      term.signal.throwIfAborted();
      await machine.database.installCertificates(pair.member, pair.partner.machineId);
      // Promote before the record changes: if the promotion fails, the previous holder can still return.
      await machine.promote();
      term.finishStep?.('Promote PostgreSQL');
      await machine.publishFiles();
      const synchrony = new Synchrony(machine.database, pair.member.machineId, term, this.clock);
      await synchrony.release();
      await machine.state.change({ standbyName: null });
      await machine.writeOrder('active', term.epoch);
      term.finishStep?.('Record the new primary');
      this.synchrony = synchrony;
      this.managerDueAtMs = this.clock.monotonicMs() + PATIENCE_MS.start;
      this.unservedSinceMs = this.clock.monotonicMs();
    });
  }

  serve(role: Role, term: Term): Promise<string | null> {
    return this.troubleOf(role, null, async (pair) => {
      const { machine, synchrony, clock } = this;
      if (synchrony === null) return 'Its database was not promoted to primary.';
      if (this.isPaused) return null;
      if (pair.isEnding) {
        // Release the standby first: the partner may never learn that the pair has ended, and must not take the freed
        // role.
        await synchrony.release();
        await machine.runAlone();
        return null;
      }
      await synchrony.step();
      await machine.database.installCertificates(pair.member, pair.partner.machineId);
      await machine.publishFiles();
      await machine.writeOrder('active', term.epoch);
      const trouble = whyNotServing(await machine.manager.readiness());
      this.unservedSinceMs = trouble === null ? null : (this.unservedSinceMs ?? clock.monotonicMs());
      if (trouble === null) this.managerDueAtMs = clock.monotonicMs() + PATIENCE_MS.restart;
      return clock.monotonicMs() > this.managerDueAtMs ? trouble : null;
    });
  }

  async prepareHandover(): Promise<string | null> {
    return (await this.synchrony?.describeReplayLag()) ?? null;
  }

  dropStandby(): Promise<void> {
    return this.mutex.run(async () => {
      if (!this.isPaused && this.synchrony?.isProtected() === true) await this.synchrony.dropStandby();
    });
  }

  async findClientWait(): Promise<string | null> {
    return (await this.machine.manager.readiness())?.status === 'ready' ? null : 'Start the manager';
  }

  /** For how long the holder's manager has not been ready; null if it was ready at the last check. */
  unservedMs(): number | null {
    return this.unservedSinceMs === null ? null : this.clock.monotonicMs() - this.unservedSinceMs;
  }

  deactivate(role: Role): Promise<void> {
    return this.mutex.run(async () => {
      this.synchrony = null;
      const { machine } = this;
      if (this.follower.isBusy() || machine.state.current()?.isAlone === true) return;
      if (!machine.hasDataOf(role.id)) return;
      await machine.fence().catch(async (error: unknown) => {
        // A manager without its database changes nothing, so the partner need not wait until the order can be written.
        if (await machine.database.server.isRunning()) throw error;
        this.log.warn('the manager could not be ordered to stand by', { error: messageOf(error) });
      });
    });
  }

  /** `settle` does the cleanup, also for a role that was removed while the agent was not running. */
  forget(): Promise<void> {
    return this.mutex.run(() => Promise.resolve(void (this.synchrony = null)));
  }

  /** Does the work that needs no arbiter: continues alone, or retires from a pair that no longer exists. */
  settle(read: () => ManagerPairSection | undefined): Promise<void> {
    return this.mutex.run(async () => {
      const { machine } = this;
      const [state, section] = [machine.state.current(), read()];
      if (state === null || this.follower.isBusy() || this.isPaused) return;
      const own = section?.id === state.pairId ? section : undefined;
      const isLeftAlone = state.isAlone || own?.partner === null || (await machine.state.isWishedAlone());
      if (isLeftAlone && state.isWhole) return machine.runAlone();
      if (own?.partner === null) await machine.abandonFounding();
      else if (own === undefined) {
        // If an admin has removed the order file, this manager is in use for something else and is left alone.
        if ((await machine.manager.order().catch(() => null)) !== null) await machine.writeOrder('standby');
        await machine.database.server.stop();
        await machine.manager.writeNotice(null).catch(() => undefined);
      }
    });
  }

  /** Stops the database of a standby whose partner is active. The next check starts it again. */
  restartDatabaseIfHarmless(): Promise<RestartOutcome> {
    return this.mutex.run(async () => {
      const { database, state } = this.machine;
      if (state.current()?.isAlone === true)
        return { remedy: 'Its restart interrupts the manager. Reboot this node at a quiet time.' };
      if (this.follower.isBusy()) return 'later';
      if (!database.isStandby()) {
        return {
          remedy:
            'This node runs the active manager. Move that role with "directorate redundancy handover manager", which restarts PostgreSQL here.',
        };
      }
      if (this.clock.monotonicMs() - this.holderSeenAtMs > SILENCE_MS) return 'later';
      await database.server.stop();
      return 'restarted';
    });
  }

  /**
   * Moves the data to the newest installed PostgreSQL. The slow steps run outside the mutex, so that the node can still
   * give up the role. Until the last step, the standby has every confirmed commit and can take over.
   */
  upgradeDatabase(): Promise<VersionChange> {
    return this.upgrades.run(async () => {
      const { machine, synchrony, clock } = this;
      const change = await machine.upgrade.plan(this.findStandbyToUpgrade());
      if (change.from === change.to) return change;
      const whileActive = (step: () => Promise<void>): Promise<void> =>
        this.mutex.run(() => {
          if (this.synchrony !== synchrony || synchrony?.term.signal.aborted === true)
            throw new Error('The role manager has left this node.');
          return step();
        });
      try {
        await machine.upgrade.prepare();
        await whileActive(async () => {
          this.isPaused = true;
          this.unservedSinceMs = clock.monotonicMs();
          await machine.writeOrder('standby', (await machine.manager.order())?.epoch);
        });
        await machine.untilStandingBy(synchrony?.term.signal);
        await whileActive(() => machine.database.runAs({ kind: 'fenced' }));
        await machine.upgrade.copy();
        await whileActive(async () => {
          await synchrony?.release();
          await machine.upgrade.swap();
        });
        this.log.info("the manager pair's PostgreSQL was upgraded", { ...change });
        return change;
      } finally {
        this.managerDueAtMs = clock.monotonicMs() + PATIENCE_MS.start;
        this.isPaused = false;
        await machine.upgrade.cleanUp();
      }
    });
  }

  /** Null if the pair has ended. Throws unless this node runs the active manager, and its standby is current. */
  private findStandbyToUpgrade(): { name: string; source: string } | null {
    const pair = this.pair();
    if (this.machine.state.current()?.isAlone === true) return null;
    if (pair === null)
      throw new Error('This node is not in a manager pair. For a single manager, use pg_upgradecluster.');
    const { name } = pair.partner;
    if (this.synchrony === null)
      throw new Error(`This node does not run the active manager. Run the command on ${name}.`);
    if (!this.synchrony.isProtected())
      throw new Error(`${name} is not a current standby. Wait until "directorate manager-pair status" says protected.`);
    return { name, source: pair.source };
  }

  private livingPair(role: Role): Pair | null {
    const [pair, state] = [this.pair(), this.machine.state.current()];
    return pair?.id !== role.id || (state?.pairId === role.id && state.isAlone) ? null : pair;
  }

  private troubleOf(
    role: Role,
    ifEnded: string | null,
    work: (pair: Pair) => Promise<string | null>,
  ): Promise<string | null> {
    return this.mutex.run(async () => {
      const pair = this.livingPair(role);
      const trouble = pair === null ? ifEnded : await this.withFullDisk(await work(pair).catch(messageOf));
      if (trouble !== this.lastTrouble) this.log.info('the manager pair changed its condition', { trouble });
      this.lastTrouble = trouble;
      return trouble === null ? null : oneLine(trouble, 500);
    });
  }

  private noticeFor({ partner }: Pair, { isKnown, holderId }: ArbiterView): string | null {
    if (!isKnown)
      return this.lostMajority() ?? 'This node cannot reach the voters, which decide on the active manager.';
    if (holderId === partner.machineId) return null;
    return 'No manager is active at the moment. If this lasts, "journalctl -u directorate-agent" shows the reason.';
  }

  /** A full disk causes many different errors, few of which name it. */
  private async withFullDisk(trouble: string | null): Promise<string | null> {
    const fullDisk = trouble === null ? null : await this.machine.describeFullDisk();
    return fullDisk === null || fullDisk === trouble ? trouble : `${fullDisk} ${trouble ?? ''}`;
  }

  /**
   * Keeps the role from moving back and forth between two nodes with the same fault. It does not apply to a vacant
   * role, because a manager that works in part is better than none.
   */
  private async whyUnfitToRelieve(): Promise<string | null> {
    const { machine, clock } = this;
    if (await machine.manager.isQueueAnswering()) this.queueSeenAtMs = clock.monotonicMs();
    return clock.monotonicMs() - this.queueSeenAtMs < this.silenceMs ? machine.describeFullDisk() : DEAD_QUEUE;
  }

  private async fence({ member, partner }: Pair): Promise<void> {
    this.synchrony = null;
    await this.machine.fence();
    await this.machine.database.installCertificates(member, partner.machineId);
  }

  private hasAllCommits(pair: Pair, { primaryId, standbyName }: PairRecord): boolean {
    if (!this.machine.hasDataOf(pair.id)) return false;
    if (primaryId === pair.member.machineId) return true;
    return standbyName !== null && standbyName === this.machine.state.current()?.standbyName;
  }

  private async keepReady({ source, partner }: Pair): Promise<string | null> {
    const { machine, clock } = this;
    const { database } = machine;
    this.follower.caughtUp();
    const sawNoHolder = clock.monotonicMs() - this.holderSeenAtMs > NO_HOLDER_MS;
    if (sawNoHolder && (await database.dutyAt(source).catch(() => null)) === 'alone') {
      return `${partner.name} has continued without this node.`;
    }
    const name = machine.state.current()?.standbyName ?? null;
    if (name === null || !database.isStandby()) return null;
    await database.runAs({ kind: 'standby', source, name });
    if (clock.monotonicMs() > this.filesDueAtMs) {
      await machine.installFiles();
      this.filesDueAtMs = clock.monotonicMs() + FILES_EVERY_MS;
    }
    if ((await machine.manager.readiness())?.role === 'standby') this.standbySeenAtMs = clock.monotonicMs();
    const isWaiting = clock.monotonicMs() - this.standbySeenAtMs < this.silenceMs;
    return isWaiting ? null : 'Its manager does not answer: systemctl status directorate-manager';
  }

  private mayFound(pair: Pair): boolean {
    const state = this.machine.state.current();
    return pair.isFounder && (state?.pairId !== pair.id || state.standbyName === null);
  }

  private async whyNotFound(pair: Pair): Promise<string | null> {
    if (!this.mayFound(pair)) return 'The arbiter does not know yet which database is the newest.';
    const state = this.machine.state.current();
    if (state?.pairId === pair.id && !state.isWhole) await this.machine.abandonFounding();
    return this.clock.monotonicMs() < this.founding.againAtMs ? this.founding.failure : null;
  }

  private async found(pair: Pair, { signal }: Term): Promise<void> {
    try {
      await this.machine.found(pair, signal);
    } catch (error) {
      const failure = `The data could not be moved into the pair (retrying every ten minutes): ${messageOf(error)}`;
      if (!signal.aborted) this.founding = { failure, againAtMs: this.clock.monotonicMs() + FOUND_AGAIN_MS };
      throw error;
    }
  }
}
