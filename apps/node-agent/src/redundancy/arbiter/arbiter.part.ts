import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { type LoneGround, type MachineState, type ObservedArbiter, type Voter, VOTERS_NEEDED } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { EtcdLeaseStore, type VoterPath, type VoterPaths } from '#libs/etcd';
import type { MachinePart, PartResult } from '../../machine-state/part.js';
import type { RestartOutcome, RunningProgram } from '../../daemons/running-program.js';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import { Mutex } from '../../shared/mutex.js';
import { oneLine } from '../../shared/one-line.js';
import { believedMembers } from './believed-members.js';
import type { EtcdServer } from './etcd-server.js';
import type { LoneVoter } from './lone-voter.js';
import { takeRestartTurn } from './restart-turn.js';
import { readCluster, readMembers, VoterMembership } from './voter-membership.js';
import { type ArbiterConfig, arbiterConfigOf } from './arbiter-config.js';

export interface ArbiterPartOptions {
  readonly server: EtcdServer;
  readonly lone: LoneVoter;
  readonly clock: Clock;
  readonly log: Log;
  readonly readEtcdVersion: () => Promise<string | undefined>;
  readonly onChange: () => void;
}

const voterStatus = z
  .object({
    header: z.object({ member_id: z.string() }),
    leader: z.string().optional(),
    isLearner: z.boolean().default(false),
  })
  .transform(({ header, leader, isLearner }) => ({
    memberId: header.member_id,
    isLeader: leader === header.member_id,
    isVoting: leader !== undefined && !isLearner,
  }));

interface VoterProbe {
  readonly path: VoterPath;
  /** Null if the voter did not answer. */
  readonly status: z.infer<typeof voterStatus> | null;
}

/**
 * The minimum time between two transfers of etcd's leadership. Holders in different redundancy groups do not know of
 * each other, and could otherwise pass the leadership back and forth.
 */
const LEAD_PAUSE_MS = 60_000;
/** The time between the turns in which the voters restart etcd with new timeouts. */
const RESTART_TURN_MS = 10_000;

/**
 * Applies the `arbiter` section of the document: maintains the connections to the voters, and runs etcd if this node is
 * a voter.
 */
export class ArbiterPart implements MachinePart {
  readonly id = 'arbiter';
  readonly name = 'arbiter';
  private config: ArbiterConfig | null = null;
  private polling: Promise<void> | null = null;
  private observed: ObservedArbiter | undefined;
  private probes: readonly VoterProbe[] = [];
  /** Serializes everything that starts or stops etcd. */
  private readonly mutex = new Mutex();
  private leadPassedMs = -Infinity;
  private restartDueMs: number | null = null;

  constructor(private readonly options: ArbiterPartOptions) {}

  async reconcile(document: Pick<MachineState, 'machineId' | 'sections'> | null): Promise<PartResult> {
    const section = document?.sections?.arbiter;
    if (document === null || section === undefined) {
      await this.polling;
      [this.config, this.observed, this.probes] = [null, undefined, []];
      await this.mutex.run(() => this.resign());
      return { aim: '', steps: [], failures: [] };
    }
    if (this.config === null || !isDeepStrictEqual(this.config.section, section)) {
      this.config = arbiterConfigOf(document.machineId, section);
    }
    // Unreachable voters take seconds to time out, so the poll runs in the background and does not delay other parts.
    this.polling ??= this.poll(this.config).finally(() => (this.polling = null));
    const message = this.observed?.voter === 'failed' ? this.observed.trouble : null;
    return {
      aim: section.id,
      steps: [],
      failures: message === null ? [] : [{ subject: this.name, message, concerns: [] }],
    };
  }

  /** A voter that votes alone uses only its own etcd. */
  paths(): VoterPaths {
    return this.options.lone.ground() === undefined ? this.known().paths : this.known().ownPaths;
  }

  known(): ArbiterConfig {
    if (this.config === null) throw new Error('this node has no arbiter configured');
    return this.config;
  }

  async isOneOfTwo(): Promise<boolean> {
    const members = await believedMembers(this.known().section, this.self());
    return members?.length === 2 && members.every(({ isLearner }) => !isLearner);
  }

  async hearsOthers(): Promise<boolean> {
    const { section, others } = this.known();
    return (await Promise.all(others.map((voter) => believedMembers(section, voter)))).some((list) => list !== null);
  }

  goAlone(ground: LoneGround, mayStill: () => boolean | Promise<boolean>): Promise<void> {
    return this.mutex.run(() => this.options.lone.begin(this.known(), this.self(), ground, mayStill));
  }

  /** Continues alone after an admin has confirmed that the other voters are off. Refuses if one of them responds. */
  voteAlone(): Promise<void> {
    return this.mutex.run(async () => {
      const { lone, server } = this.options;
      const [self, config] = [this.self(), this.known()];
      const [majority, own, ...theirs] = await Promise.all([
        readMembers(this.paths()).catch(() => null),
        ...[self, ...config.others].map((voter) => believedMembers(config.section, voter)),
      ]);
      if (majority !== null) throw new Error('The voters still have a quorum, so there is nothing to confirm.');
      if (theirs.some((list) => list !== null && list.length > 0))
        throw new Error('Another voter still answers. Power it off first.');
      const hasVoted = own?.some(({ name, isLearner }) => name === self.machineId && !isLearner) === true;
      if (!(await server.hasData()) || !(hasVoted || lone.ground() !== undefined)) {
        throw new Error(
          'This voter is not running, or had not caught up with the others. Try again, or bring another voter back.',
        );
      }
      await lone.begin(config, self, 'confirmation', () => true);
    });
  }

  report(): ObservedArbiter | undefined {
    return this.observed;
  }

  async leadElsewhere(avoidedIds: readonly string[]): Promise<void> {
    const { config, probes } = this;
    const { clock, log } = this.options;
    if (config === null || clock.monotonicMs() - this.leadPassedMs < LEAD_PAUSE_MS) return;
    const transfer = planTransfer(config, probes, avoidedIds);
    if (transfer === null) return;
    this.leadPassedMs = clock.monotonicMs();
    await transfer().catch((error: unknown) =>
      log.warn('could not transfer the etcd leadership to another voter', { error: messageOf(error) }),
    );
  }

  /** Transfers the leadership before this voter stops, if possible to a voter that holds no role. */
  async passLead(holderIds: readonly string[]): Promise<void> {
    const { config } = this;
    if (config?.self === undefined) return;
    const probes = await probeVoters(config.paths);
    await (planTransfer(config, probes, holderIds) ?? planTransfer(config, probes, []))?.();
  }

  async programs(holderIds: readonly string[]): Promise<RunningProgram[]> {
    const process = this.config?.self === undefined ? null : await this.options.server.findProcess();
    if (process === null) return [];
    return [{ name: 'etcd', pid: process.pid, restartIfHarmless: () => this.restartInTurn(holderIds) }];
  }

  private async restartInTurn(holderIds: readonly string[]): Promise<RestartOutcome> {
    const { machineId, section, paths } = this.known();
    const refusal = await takeRestartTurn(new EtcdLeaseStore(() => paths), machineId, async () => {
      const voting = (await probeVoters(paths)).filter(({ status }) => status?.isVoting === true);
      return { total: section.voters.length, voting: new Set(voting.map(({ path }) => path.machineId)).size };
    });
    if (refusal !== null) return refusal;
    await this.passLead(holderIds);
    // The next poll starts etcd again.
    await this.mutex.run(() => this.options.server.stop());
    return 'restarted';
  }

  private async poll(config: ArbiterConfig): Promise<void> {
    const [{ hasQuorum, voter, trouble, clusterVersion }, probes] = await Promise.all([
      this.mutex.run(() => this.reconcileVoter(config)),
      probeVoters(config.paths),
    ]);
    const own = probes.find(({ path, status }) => path.machineId === config.machineId && status?.isVoting === true);
    const isApart = voter === 'follower' && own === undefined;
    const why = trouble ?? (isApart ? 'its etcd has not found the other voters' : null);
    const aloneBy = hasQuorum ? this.options.lone.ground() : undefined;
    // Data that cannot be read may still exist.
    const isEmpty = voter !== null && !hasQuorum && !(await this.options.server.hasData().catch(() => true));
    const observed: ObservedArbiter = {
      ...(aloneBy === undefined ? {} : { aloneBy }),
      ...(clusterVersion === undefined ? {} : { clusterVersion }),
      ...(isEmpty ? { isEmpty } : {}),
      id: config.section.id,
      hasQuorum,
      trouble: why === null ? null : oneLine(why, 500),
      voter: isApart ? 'starting' : own?.status?.isLeader === true ? 'leader' : voter,
      heartbeats: probes.filter(({ path }) => path.machineId !== config.machineId).map((one) => this.heartbeatOf(one)),
    };
    const isNews = !isDeepStrictEqual(observed, this.observed);
    [this.observed, this.probes] = [observed, probes];
    if (isNews) this.options.onChange();
    await this.restartIfOutdated(config, probes);
    if (config.self === undefined) return;
    await this.options.server
      .enforceRevocations()
      .catch((error: unknown) =>
        this.options.log.warn('could not close the connections of removed nodes to etcd', { error: messageOf(error) }),
      );
  }

  /**
   * Restarts etcd with a changed election timeout, or with its first revocation list. Each voter waits for its turn,
   * and the wait starts again whenever a voter is missing, so the majority stays. Two voters have none to spare, and
   * restart only if a revoked certificate would otherwise stay valid.
   */
  private async restartIfOutdated({ section, machineId }: ArbiterConfig, probes: readonly VoterProbe[]): Promise<void> {
    const { server, clock, log } = this.options;
    const votingIds = new Set(probes.flatMap(({ path, status }) => (status?.isVoting === true ? path.machineId : [])));
    const turn = section.voters.findIndex((voter) => voter.machineId === machineId) + 1;
    const ignoresRevocations = turn > 0 && (await server.ignoresRevocations());
    const isUrgent = ignoresRevocations && (section.revocations?.count ?? 0) > 0;
    const votersNeeded = Math.max(isUrgent ? 0 : VOTERS_NEEDED, section.voters.length);
    if (turn === 0 || !(ignoresRevocations || server.hasOutdatedTimes()) || votingIds.size < votersNeeded) {
      this.restartDueMs = null;
      return;
    }
    this.restartDueMs ??= clock.monotonicMs() + turn * RESTART_TURN_MS;
    if (clock.monotonicMs() < this.restartDueMs) return;
    this.restartDueMs = null;
    log.info('restarting etcd, because it needs another election timeout or a revocation list');
    await this.mutex
      .run(() => server.stop().then(() => server.run(this.self())))
      .catch((error: unknown) => log.warn('could not restart etcd', { error: messageOf(error) }));
  }

  private async reconcileVoter(
    config: ArbiterConfig,
  ): Promise<Pick<ObservedArbiter, 'hasQuorum' | 'voter' | 'trouble' | 'clusterVersion'>> {
    const { server, lone, log, readEtcdVersion } = this.options;
    const { self, section } = config;
    // The last known version is kept without a majority, so that the manager still chooses no voter that is too old.
    const seen = {
      hasQuorum: false,
      clusterVersion: this.observed?.id === section.id ? this.observed.clusterVersion : undefined,
    };
    try {
      const blockedReason = self === undefined ? null : await lone.blockedReason(config);
      if (blockedReason !== null) return { ...seen, voter: 'starting', trouble: blockedReason };
      const paths = this.paths();
      const { members, version, silence } = await readCluster(paths).then(
        (cluster) => ({ ...cluster, silence: null }),
        (error: unknown) => ({ members: null, version: undefined, silence: messageOf(error) }),
      );
      seen.hasQuorum = members !== null;
      seen.clusterVersion = version ?? seen.clusterVersion;
      if (self === undefined) {
        await this.resign();
        return { ...seen, voter: null, trouble: silence };
      }
      await server.prepare(section);
      if ((members ?? []).filter(({ isLearner }) => !isLearner).length > 1) await lone.end();
      const versions = { own: await readEtcdVersion(), cluster: version };
      const waiting = await new VoterMembership(self, section, paths, server, log).advance(members, versions);
      return { ...seen, voter: waiting === null ? 'follower' : 'starting', trouble: waiting ?? silence };
    } catch (error) {
      return { ...seen, voter: 'failed', trouble: messageOf(error) };
    }
  }

  private async resign(): Promise<void> {
    await this.options.server.remove();
    await this.options.lone.end();
  }

  private self(): Voter {
    if (this.config?.self === undefined) throw new Error('This node is not a voter.');
    return this.config.self;
  }

  private heartbeatOf({ path: { machineId, address }, status }: VoterProbe): ObservedArbiter['heartbeats'][number] {
    const isHeard = status !== null;
    const same = this.observed?.heartbeats.find(
      (one) => one.machineId === machineId && one.address === address && one.isHeard === isHeard,
    );
    return same ?? { machineId, address, kind: 'arbiter', isHeard, since: this.options.clock.now().toISOString() };
  }
}

/** Returns the request that transfers the leadership. Null if this node does not lead, or no other voter can. */
function planTransfer(
  { machineId, paths }: ArbiterConfig,
  probes: readonly VoterProbe[],
  avoidedIds: readonly string[],
): (() => Promise<unknown>) | null {
  const own = probes.find(({ path, status }) => path.machineId === machineId && status?.isLeader === true);
  const avoided = [machineId, ...avoidedIds];
  const next = probes.find(({ path, status }) => status?.isVoting === true && !avoided.includes(path.machineId));
  if (own === undefined || next === undefined) return null;
  const body = { targetID: next.status?.memberId };
  return () => paths.queryAt(own.path, (post) => post('maintenance/transfer-leadership', body));
}

const probeVoters = (paths: VoterPaths): Promise<VoterProbe[]> =>
  Promise.all(
    paths.all.map(async (path) => ({
      path,
      status: await paths
        .queryAt(path, async (post) => voterStatus.parse(await post('maintenance/status', {})))
        .catch(() => null),
    })),
  );
