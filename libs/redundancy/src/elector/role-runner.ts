import type { ObservedWriterRole, WriterRole } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { KILL_AFTER_MS } from '../decisions/lease-times.js';
import { expiryReason, moveReason } from '../decisions/reasons.js';
import { type Move, rankOf } from '../decisions/role-snapshot.js';
import type { RoleAddress, RoleDriver, ArbiterView } from '../ports.js';
import type { NotedTerm } from '../state/restart-note.js';
import { stopMark } from '../state/stop-mark.js';
import type { Gates } from './gates.js';
import type { ElectorOptions } from './options.js';
import { Pause } from './pause.js';
import { describeWait } from './planned-move.js';
import { SwitchLog } from './switch-log.js';
import type { HeldTerm } from './held-term.js';

export interface RunnerContext extends ElectorOptions {
  readonly gates: Gates;
  /** Ends terms whose lease is in doubt, and makes the gate match the remaining terms. */
  readonly enforce: () => void;
  /** Wakes the elector because there is something to write to the arbiter. */
  readonly wake: () => void;
}

/** Why the node leaves a role: the role was removed, the node is no longer a candidate, or the agent is stopping. */
export type Departure = 'removed' | 'dismissed' | 'stopped';

const DEPARTURE_REASONS: Record<Departure, string> = {
  removed: 'The role was removed.',
  dismissed: 'This node is no longer a candidate.',
  stopped: 'The agent is stopping.',
};

const CHECK_MS = 1000;
const LONGEST_CHECK_MS = 15_000;
/** A long outage tolerance is meant for slow nodes, so a check may take this many leases if that is longer. */
const LONGEST_CHECK_LEASES = 3;
const LONGEST_START_MS = 600_000;
const LONGEST_STOP_MS = 60_000;
const FIRST_REST_MS = 5000;
const LONGEST_REST_MS = 60_000;
const EARLY_ANNOUNCEMENTS = 3;
const ANNOUNCEMENT_MS = 30_000;

/** Calls the driver of one role, one call at a time. Lease renewals and the gate never wait for the driver. */
export class RoleRunner {
  state: ObservedWriterRole['state'] = 'standby';
  since: Date;
  /** The reason for the last change of state. */
  reason = '';
  heldTerm: HeldTerm | null = null;
  departure: Departure | null = null;
  isRunning = false;
  view: ArbiterView = { isKnown: false, holderId: null, epoch: 0, record: null };
  /**
   * The result of the driver's last check. On a standby, `view` is the state of the arbiter that the check was based
   * on.
   */
  private lastCheck: {
    readonly trouble: string | null;
    readonly isFromDriver?: boolean;
    readonly view?: ArbiterView;
  } | null = null;
  private checkingSinceMs: number | null = null;
  private isStopped = false;
  private isSuspended = false;
  private failures = 0;
  private rest = { fromMs: 0, forMs: -Infinity, reason: '' };
  private announced = { addresses: '', times: 0, atMs: 0 };
  readonly switchLog: SwitchLog;
  private readonly pause: Pause;

  constructor(
    private readonly context: RunnerContext,
    public role: WriterRole,
  ) {
    this.since = context.clock.now();
    this.switchLog = new SwitchLog(context);
    this.pause = new Pause(context.clock);
  }

  configure(role: WriterRole): void {
    this.role = role;
    this.departure = null;
    if (this.isRunning) this.pause.wake();
    else void this.run();
  }

  leave(departure: Departure): void {
    this.departure = departure;
    this.lastCheck = null;
    this.end(DEPARTURE_REASONS[departure]);
    this.pause.wake();
  }

  /**
   * Leaves the role because the agent is stopping. If the node is already leaving the role, the earlier reason is kept.
   * From now on, a failing driver is no longer retried indefinitely.
   */
  stop(): void {
    this.isStopped = true;
    if (this.state === 'active' && this.trouble() === null && this.heldTerm !== null) {
      // The successor does not wait for this write. Without it, the move is reported as a failure.
      this.context.store.commit([], [stopMark(this.role.id, this.heldTerm.won.epoch)]).catch(() => undefined);
    }
    this.leave(this.departure ?? 'stopped');
  }

  /** Records the arbiter's current state for this role. Null means that the arbiter is unreachable. */
  observe(view: ArbiterView | null): void {
    const next = view ?? { ...this.view, isKnown: false, holderId: null };
    if (JSON.stringify(next) === JSON.stringify(this.view)) return;
    this.view = next;
    if (this.heldTerm === null) this.pause.wake();
  }

  begin(heldTerm: HeldTerm): void {
    this.heldTerm = heldTerm;
    this.announced = { addresses: '', times: 0, atMs: 0 };
    this.enter('starting', heldTerm, moveReason(this.role, heldTerm.won.win));
    this.pause.wake();
  }

  /** Holds a term of the previous agent process. The driver is not called before `resume`. */
  inherit(heldTerm: HeldTerm, { activeSince, switches }: NotedTerm): void {
    [this.heldTerm, this.state, this.since] = [heldTerm, 'active', new Date(activeSince)];
    this.switchLog.inherit(switches);
    this.context.onInherit?.(this.role);
  }

  resume(record: string | null): void {
    if (this.heldTerm?.awaitsConfirmation() !== true) return;
    this.heldTerm.resume(record);
    this.reason = 'The role was kept while the agent restarted.';
    this.context.onEvent?.({ role: this.role, state: 'active', epoch: this.heldTerm.won.epoch, reason: this.reason });
    this.pause.wake();
  }

  /** Describes the term for the next agent process. Null unless the role is active. */
  describeTerm(): NotedTerm | null {
    if (this.heldTerm === null || this.state !== 'active') return null;
    const { roleId, epoch, win, beganMs } = this.heldTerm.won;
    const reported = { activeSince: this.since.toISOString(), switches: this.switchLog.switches };
    return { roleId, epoch, win, beganMs, ...reported, addresses: this.openAddresses() };
  }

  /** Stops calling the driver, and leaves the services and the gate as they are. */
  suspend(): void {
    this.isSuspended = true;
    this.heldTerm?.abortDriver('The agent is restarting.');
    this.pause.wake();
  }

  /** Shuts the gate at once. The driver is deactivated as soon as its current call returns. */
  end(reason: string): void {
    const { heldTerm } = this;
    if (heldTerm === null || heldTerm.isOver()) return;
    heldTerm.endedMs = this.nowMs();
    this.context.enforce();
    heldTerm.abortDriver(reason);
    this.enter('stopping', heldTerm, reason);
    this.pause.wake();
  }

  /** Ends the term as soon as the driver agrees. Null withdraws the move. */
  planMove(move: Move | null): void {
    const { heldTerm, role } = this;
    if (heldTerm === null || move?.machineId === heldTerm.plannedMove?.machineId) return;
    heldTerm.plannedMove = move && { ...move };
    if (move === null) return;
    if (this.driver().prepareHandover === undefined) this.end(moveReason(role, move));
    else this.pause.wake();
  }

  /** On the holder: why a planned move waits. On another node: what it must finish before it can serve. */
  describeDelay(): string | null {
    const { heldTerm, role } = this;
    if (this.state === 'active') return heldTerm?.plannedMove ? describeWait(role, heldTerm.plannedMove) : null;
    return this.context.drivers[role.kind]?.describeBacklog?.(role) ?? null;
  }

  /** Ends the term and backs off, longer after each failure, so that other candidates get a chance. */
  fail(reason: string): void {
    if (this.heldTerm?.isOver() !== false) return;
    this.rest = { fromMs: Infinity, forMs: Math.min(LONGEST_REST_MS, FIRST_REST_MS * 2 ** this.failures++), reason };
    this.end(reason);
  }

  endIfOverdue(): void {
    if (this.heldTerm === null) return;
    const { confirmations, inheritedUntilMs } = this.heldTerm;
    if (this.nowMs() >= Math.min(this.heldTerm.trustedUntilMs(), inheritedUntilMs ?? Infinity))
      this.end(expiryReason(this.role, confirmations?.listMissing(this.nowMs()) ?? []));
    this.killIfStuck(this.heldTerm);
    if (this.state !== 'starting') return;
    // A check that began while the node was a standby may still be blocking the start.
    const limitMs = this.checkingSinceMs === null ? LONGEST_START_MS : this.longestCheckMs();
    if (this.describeDelay() !== null) this.heldTerm.backlogMs = this.heldMs();
    if (this.heldMs() - this.heldTerm.backlogMs > limitMs)
      this.fail(`The role did not start within ${limitMs / 1000} s.`);
  }

  heldMs(): number {
    return this.heldTerm === null ? 0 : this.nowMs() - this.heldTerm.won.beganMs;
  }

  /**
   * Whether other nodes must still wait for the role. If its services can be neither stopped nor killed in time, the
   * role is released anyway: the closed gate blocks its addresses, as it would on a dead holder.
   */
  keepsRole(): boolean {
    const { heldTerm } = this;
    return heldTerm !== null && !heldTerm.isKilled && this.nowMs() - (heldTerm.endedMs ?? Infinity) < LONGEST_STOP_MS;
  }

  trouble(): string | null {
    const nowMs = this.nowMs();
    if (this.isResting()) return this.rest.reason;
    const limitMs = this.longestCheckMs();
    if (nowMs - (this.checkingSinceMs ?? nowMs) > limitMs) {
      return this.lastCheck?.trouble ?? `The readiness check has been running for more than ${limitMs / 1000} s.`;
    }
    if (this.lastCheck === null) return this.heldTerm === null ? 'The readiness check has not run yet.' : null;
    return this.lastCheck.trouble;
  }

  /** Whether `trouble()` is what the driver found while it served the role. */
  hasServiceTrouble(): boolean {
    return !this.isResting() && this.lastCheck?.isFromDriver === true;
  }

  private isResting(): boolean {
    return this.nowMs() < this.rest.fromMs + this.rest.forMs;
  }

  isReady(): boolean {
    return this.departure === null && this.heldTerm === null && this.trouble() === null;
  }

  /**
   * Whether this node may try to win the role. True only if the driver's last check passed, and the role's holder,
   * epoch and record have not changed since.
   */
  mayCampaign(): boolean {
    return this.isReady() && this.view.isKnown && this.lastCheck?.view === this.view;
  }

  needsAddresses(): boolean {
    if (this.heldTerm !== null) return true;
    return this.role.isPreloaded && rankOf(this.role, this.context.machineId) !== 'survivor';
  }

  openAddresses(): RoleAddress[] {
    const { heldTerm } = this;
    if (heldTerm === null || heldTerm.isOver() || heldTerm.services === null) return [];
    return this.role.addresses.filter(({ address }) => heldTerm.addresses.includes(address));
  }

  private async run(): Promise<void> {
    this.isRunning = true;
    for (;;) {
      await this.context.gates.arrange();
      this.context.enforce();
      if (this.isSuspended) break;
      try {
        if (this.heldTerm?.isOver() === true) await this.finishTerm(this.heldTerm);
        else if (this.heldTerm !== null) await this.hold(this.heldTerm);
        else if (this.departure === null) await this.standBy();
        else if (this.departure === 'stopped') break;
        else await this.forget();
      } catch (error) {
        this.lastCheck = { trouble: `The role could not be stopped: ${messageOf(error)}` };
        if (this.isStopped && !this.keepsRole()) break;
      }
      await this.pause.wait(CHECK_MS);
    }
    this.isRunning = false;
  }

  private async standBy(): Promise<void> {
    const { role, view, lastCheck } = this;
    const gateTrouble = this.context.gates.troubleWith(role.addresses, this.needsAddresses() ? 'carried' : 'guarded');
    const driverTrouble = await this.check((driver) => driver.standBy(role, view));
    const trouble = gateTrouble ?? driverTrouble;
    this.lastCheck = { trouble, view };
    // If this node won the role while this check was running, it relied on the previous check's result. That result is
    // now outdated, so give the role up.
    if (trouble !== null && view === lastCheck?.view) this.fail(trouble);
    const isNewlyVacant = view !== lastCheck?.view && view.holderId === null;
    if (isNewlyVacant || (trouble === null) !== (lastCheck?.trouble === null)) this.context.wake();
  }

  private async hold(heldTerm: HeldTerm): Promise<void> {
    if (heldTerm.awaitsConfirmation()) return;
    if (heldTerm.services === null) {
      await this.activate(heldTerm).catch((error: unknown) =>
        this.fail(`The role could not be started: ${messageOf(error)}`),
      );
      return;
    }
    this.announce();
    const trouble = await this.check(async (driver) => {
      const { role } = this;
      if (heldTerm.services === role.services.join()) return driver.serve(role, heldTerm.term);
      // If an added service fails to start, that is reported as trouble, but the other services keep running.
      await driver.activate(role, heldTerm.term);
      heldTerm.services = role.services.join();
      return null;
    });
    // A check that the end of the term has interrupted says nothing about the services.
    if (heldTerm.isOver()) return;
    const gateTrouble = this.context.gates.troubleWith(this.role.addresses, 'open');
    this.lastCheck = gateTrouble === null ? { trouble, isFromDriver: trouble !== null } : { trouble: gateTrouble };
    if (this.lastCheck.trouble === null && this.heldMs() > LONGEST_REST_MS) this.failures = 0;
    if (this.lastCheck.trouble === null) await this.tryPlannedMove(heldTerm);
  }

  private async tryPlannedMove(heldTerm: HeldTerm): Promise<void> {
    const { plannedMove: move, term } = heldTerm;
    const isWanted = (): boolean => heldTerm.plannedMove === move && this.view.isKnown && !term.signal.aborted;
    if (move === null || !isWanted()) return;
    const obstacle = await this.check(async (driver) => (await driver.prepareHandover?.(this.role, term)) ?? null);
    if (obstacle !== null) move.obstacle = obstacle;
    else if (isWanted()) this.end(moveReason(this.role, move));
  }

  private async activate(heldTerm: HeldTerm): Promise<void> {
    const { gates, enforce } = this.context;
    const aloneBy = this.context.aloneBy?.();
    await gates.arrange();
    enforce();
    if (heldTerm.isOver()) return;
    const { role } = this;
    const trouble = gates.troubleWith(role.addresses, 'carried');
    if (trouble !== null) throw new Error(trouble);
    await this.driver().activate(role, heldTerm.term);
    heldTerm.services = role.services.join();
    enforce();
    if (this.state !== 'starting') return;
    this.lastCheck = { trouble: gates.troubleWith(role.addresses, 'open') };
    this.announce();
    void this.switchLog.record(role, heldTerm, aloneBy);
    this.enter('active', heldTerm, 'The role has started.');
  }

  private async finishTerm(heldTerm: HeldTerm): Promise<void> {
    if (this.departure === 'removed') await this.forget();
    else await this.driver().deactivate(this.role);
    // A late kill would hit the services of a standby, or of the next term.
    if (heldTerm.killing !== null) await heldTerm.killing;
    this.rest.fromMs = Math.min(this.rest.fromMs, this.nowMs());
    this.heldTerm = null;
    this.lastCheck = null;
    this.enter('standby', heldTerm, 'The role has stopped.');
    this.pause.wake();
    this.context.wake();
  }

  /** Healthy services are never killed here: a slow stop may be saving data, and their driver has its own timeout. */
  private killIfStuck(heldTerm: HeldTerm): void {
    const kill = this.context.killers?.[this.role.kind];
    const waitedMs = this.nowMs() - Math.max(heldTerm.endedMs ?? Infinity, heldTerm.killFailedMs);
    if (kill === undefined || waitedMs < KILL_AFTER_MS || this.trouble() === null || this.departure === 'removed')
      return;
    heldTerm.killing ??= kill(this.role).then(
      () => {
        heldTerm.isKilled = true;
        this.enter('stopping', heldTerm, 'The services did not stop, and were killed.');
        this.context.wake();
      },
      () => {
        heldTerm.killFailedMs = this.nowMs();
        heldTerm.killing = null;
      },
    );
  }

  private async forget(): Promise<void> {
    await this.context.drivers[this.role.kind]?.forget(this.role);
    this.lastCheck = null;
    if (this.departure !== null) this.departure = 'stopped';
    this.pause.wake();
  }

  private async check(runCheck: (driver: RoleDriver) => Promise<string | null>): Promise<string | null> {
    this.checkingSinceMs = this.nowMs();
    try {
      return await runCheck(this.driver());
    } catch (error) {
      return messageOf(error);
    } finally {
      this.checkingSinceMs = null;
    }
  }

  /**
   * Announces the role's addresses. Announcements can get lost, so they are repeated. The repetition also makes up for
   * an announcement that could not be sent.
   */
  private announce(): void {
    const open = this.openAddresses();
    const addresses = JSON.stringify(open);
    const times = addresses === this.announced.addresses ? this.announced.times : 0;
    const isDue = times < EARLY_ANNOUNCEMENTS || this.nowMs() - this.announced.atMs >= ANNOUNCEMENT_MS;
    if (open.length === 0 || !isDue) return;
    this.announced = { addresses, times: times + 1, atMs: this.nowMs() };
    this.context.gate.announce(open).catch(() => undefined);
  }

  private enter(state: ObservedWriterRole['state'], heldTerm: HeldTerm, reason: string): void {
    this.state = state;
    this.since = this.context.clock.now();
    this.reason = reason;
    this.context.onEvent?.({ role: this.role, state, epoch: heldTerm.won.epoch, reason });
  }

  private driver(): RoleDriver {
    const driver = this.context.drivers[this.role.kind];
    if (driver === undefined) throw new Error(`This agent cannot hold a role of the kind ${this.role.kind}.`);
    return driver;
  }

  private longestCheckMs(): number {
    return Math.max(LONGEST_CHECK_MS, LONGEST_CHECK_LEASES * this.role.leaseSeconds * 1000);
  }

  private nowMs(): number {
    return this.context.clock.monotonicMs();
  }
}
