import type { LoneGround, WriterRole, WriterRolesSection } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { ClusterState } from '../state/cluster-state.js';
import { PREFIX } from '../state/versioned-value.js';
import { FENCE_MS, NO_WITNESS_EXTRA_SECONDS } from '../decisions/lease-times.js';
import type { Clock, Fence, OwnVoter, TieBreakerHost } from '../ports.js';
import { CastingVote } from './casting-vote.js';
import { TieBreaker } from './tie-breaker.js';

export interface PartnershipOptions {
  readonly machineId: string;
  readonly voter: OwnVoter;
  readonly clock: Clock;
  /** The elector's lease. */
  readonly leaseId: () => string | null;
  /** Returns null if no fence device is known to work. */
  readonly fence: () => Fence | null;
  readonly host: TieBreakerHost;
  readonly onFault: (message: string) => void;
}

interface PartnershipConfig extends WriterRolesSection {
  /** Undefined if the partner has left the cluster. */
  readonly partnerId: string | undefined;
  readonly canBeFenced: boolean;
  /** Undefined if there is no tie-breaker. */
  readonly routerAddress?: string | undefined;
}

const ROUND_MS = 400;
const LEAVING_MS = 3000;

const byWeight = (a: WriterRole, b: WriterRole): number =>
  Number(b.kind === 'manager') - Number(a.kind === 'manager') || a.priority - b.priority || (a.id < b.id ? -1 : 1);

/**
 * Decides what one of two voters does when the other stops responding (ADR 0021). The voter with the casting vote
 * continues alone and never fences. The other voter continues only after it has fenced its partner. An agent that has
 * never seen both voters together does neither. A tie-breaker (ADR 0046) can stand in for the fence.
 */
export class Partnership {
  private config: PartnershipConfig | null = null;
  private isRunning = false;
  private readonly vote: CastingVote;
  private readonly tieBreaker: TieBreaker;
  private clusterState = new ClusterState([]);
  private answeredMs = -Infinity;
  private failedMs: number | null = null;

  constructor(private readonly options: PartnershipOptions) {
    this.vote = new CastingVote(options.machineId, options.leaseId);
    this.tieBreaker = new TieBreaker(options.machineId, options.host, options.clock);
  }

  /** Sets the configuration. Pass null if the cluster has a witness, or has no writer roles. */
  configure(config: PartnershipConfig | null): void {
    this.config = config;
    if (config !== null && !this.isRunning) void this.run();
  }

  findTieBreakerTrouble(): string | null {
    return this.tieBreaker.findTrouble();
  }

  hasCastingVote(): boolean {
    return this.vote.isOwn();
  }

  /**
   * Call after the elector has stopped. Waits briefly, because the partner needs this voter to acquire the casting
   * vote, and the node may be shutting down.
   */
  async stop(): Promise<void> {
    const { clock } = this.options;
    const untilMs = clock.monotonicMs() + LEAVING_MS;
    while (this.config !== null && this.vote.ownerId() !== this.config.partnerId && clock.monotonicMs() < untilMs) {
      await clock.sleep(ROUND_MS);
    }
    if (this.config !== null) await clock.sleep(2 * ROUND_MS);
    this.config = null;
  }

  private async run(): Promise<void> {
    this.isRunning = true;
    while (this.config !== null) {
      await this.round(this.config).catch((error: unknown) => this.options.onFault(messageOf(error)));
      await this.options.clock.sleep(ROUND_MS);
    }
    this.vote.observe([]);
    this.tieBreaker.stop();
    this.isRunning = false;
  }

  private async round(config: PartnershipConfig): Promise<void> {
    const { voter, clock, machineId } = this.options;
    const askedMs = clock.monotonicMs();
    const entries = await voter.store.read(PREFIX).catch(() => null);
    if (entries === null) return this.handleSilence(config);
    if (!this.clusterState.isMadeOf(entries)) this.clusterState = new ClusterState(entries);
    [this.answeredMs, this.failedMs] = [askedMs, null];
    this.vote.observe(entries);
    // Admins disable failover to work on the network, and no node may reset itself then.
    const routerAddress = this.isAhead(config.disabledUntil) ? undefined : config.routerAddress;
    this.tieBreaker.observe(entries, askedMs, config.partnerId, routerAddress);
    const leading = this.leadingRole(config);
    await this.vote.acquireOrRelease(voter.store, leading === undefined || this.holderOf(leading) === machineId);
    await this.tieBreaker.updatePledge(voter.store, this.options.leaseId());
  }

  private async handleSilence(config: PartnershipConfig): Promise<void> {
    const { voter, clock } = this.options;
    const patienceMs = Math.min(...config.roles.map(({ leaseSeconds }) => leaseSeconds * 1000));
    this.failedMs ??= clock.monotonicMs();
    if (clock.monotonicMs() < this.answeredMs + patienceMs) return;
    if (await this.breakTie(config, patienceMs)) return;
    // The owner of the casting vote counts from the first failed poll, and the other voter from the last successful
    // poll. Both choices err on the safe side, so no fencing is still in progress when the owner continues alone.
    const ground = this.vote.isOwn()
      ? await this.awaitSafeToContinue(config, this.failedMs + patienceMs + FENCE_MS.begin + FENCE_MS.limit)
      : await this.fence(config, this.answeredMs + patienceMs + FENCE_MS.begin);
    if (ground === 'casting-vote' && !this.tieBreaker.allowsCastingVote(this.failedMs)) return;
    if (ground !== null)
      await voter.goAlone(
        ground,
        async () => ground === 'fence' || ((await this.tieBreaker.stillAllowsCastingVote()) && this.vote.isOwn()),
      );
  }

  /**
   * Acts once the leases of both voters have run out. The partner's kernel has then closed its gates, even if its agent
   * hangs or its watchdog fails. Returns whether this voter has tried to continue alone.
   */
  private async breakTie(config: PartnershipConfig, patienceMs: number): Promise<boolean> {
    const { voter, machineId } = this.options;
    const { clusterState, tieBreaker, answeredMs } = this;
    const leaseMs = Math.max(
      patienceMs + NO_WITNESS_EXTRA_SECONDS * 1000,
      clusterState.leaseSecondsOf(config.partnerId) * 1000,
    );
    if (!tieBreaker.hasOutlasted(leaseMs, answeredMs)) return false;
    if (clusterState.leaseSecondsOf(machineId) > 0) tieBreaker.resetIfIsolated();
    if (!tieBreaker.isWon(answeredMs) || !this.wouldServe(config)) return false;
    if (!(await voter.isOneOfTwo()) || (await voter.hearsOthers())) return false;
    await voter.goAlone('tie-breaker', () => tieBreaker.isStillWon(answeredMs));
    return true;
  }

  /**
   * Decides whether the owner of the casting vote may continue alone. The owner has to wait for two reasons: writes
   * that it confirms alone would be lost if its partner fenced it afterwards, and a partner that still responds may
   * only be slow.
   */
  private async awaitSafeToContinue({ canBeFenced }: PartnershipConfig, safeMs: number): Promise<LoneGround | null> {
    const { voter, clock, fence } = this.options;
    if (!(await voter.isOneOfTwo())) return null;
    if (clock.monotonicMs() >= safeMs) return 'casting-vote';
    if (await voter.hearsOthers()) return null;
    if ((await fence()?.isOff()) === true) return 'fence';
    return canBeFenced ? null : 'casting-vote';
  }

  /**
   * A fence may begin until `latestMs`. After that, the device is only asked for the power state, because a command that
   * seemed to fail may still have worked. The answer counts only until the partner may have continued alone: from then
   * on, a partner that is off may have acknowledged writes that this node lacks.
   */
  private async fence(config: PartnershipConfig, latestMs: number): Promise<LoneGround | null> {
    const { voter, clock } = this.options;
    const fence = this.options.fence();
    const remainingMs = (): number => latestMs + FENCE_MS.limit - clock.monotonicMs();
    const isInTime = (): boolean => remainingMs() > 0;
    if (fence === null || !isInTime() || this.vote.ownerId() !== config.partnerId || !this.wouldServe(config))
      return null;
    if (!(await voter.isOneOfTwo()) || (await voter.hearsOthers()) || !isInTime()) return null;
    if (clock.monotonicMs() > latestMs) return (await fence.isOff(remainingMs())) && isInTime() ? 'fence' : null;
    await fence.switchOff(remainingMs());
    return 'fence';
  }

  /** A holder that may be healthy is fenced only by a node that is ready and allowed to replace it. */
  private wouldServe(config: PartnershipConfig): boolean {
    const { machineId } = this.options;
    const role = this.leadingRole(config);
    if (role === undefined || this.isAhead(config.disabledUntil)) return false;
    if (config.roles.some(({ lock }) => lock !== null && lock.machineId !== machineId && this.isAhead(lock.until)))
      return false;
    return (
      this.holderOf(role) === machineId || this.clusterState.claimOf(machineId)?.readyFor.includes(role.id) === true
    );
  }

  /** Returns the most important role that either voter holds. The casting vote belongs to that role's holder. */
  private leadingRole({ roles, partnerId }: PartnershipConfig): WriterRole | undefined {
    const both = [this.options.machineId, partnerId];
    return roles.toSorted(byWeight).find((role) => both.includes(this.holderOf(role) ?? ''));
  }

  private isAhead(until: string | null): boolean {
    return until !== null && Date.parse(until) > this.options.clock.now().getTime();
  }

  private holderOf({ id }: WriterRole): string | null {
    return this.clusterState.viewOf(id).holderId;
  }
}
