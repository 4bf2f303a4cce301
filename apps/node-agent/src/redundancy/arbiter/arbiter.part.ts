import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import type { ArbiterSection, MachineState, ObservedArbiter } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { type VoterPath, VoterPaths } from '#libs/etcd';
import type { MachinePart, PartResult } from '../../machine-state/part.js';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import { oneLine } from '../../shared/one-line.js';
import type { EtcdServer } from './etcd-server.js';
import { readMembers, Seat } from './seat.js';

export interface ArbiterPartOptions {
  readonly server: EtcdServer;
  readonly clock: Clock;
  readonly log: Log;
  readonly onChange: () => void;
}

interface Told {
  readonly machineId: string;
  readonly section: ArbiterSection;
  readonly paths: VoterPaths;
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

interface Hearing {
  readonly path: VoterPath;
  /** Null: no answer. */
  readonly status: z.infer<typeof voterStatus> | null;
}

/** Holders of different groups know nothing of each other, and might pass the lead to and fro. */
const LEAD_PAUSE_MS = 60_000;

/** Follows the section `arbiter`: knows the ways to the voters, and is one of them when it is told so. */
export class ArbiterPart implements MachinePart {
  readonly id = 'arbiter';
  readonly name = 'arbiter';
  private told: Told | null = null;
  private looking: Promise<void> | null = null;
  private observed: ObservedArbiter | undefined;
  private hearings: readonly Hearing[] = [];
  private leadPassedMs = -Infinity;

  constructor(private readonly options: ArbiterPartOptions) {}

  async reconcile(document: Pick<MachineState, 'machineId' | 'sections'> | null): Promise<PartResult> {
    const section = document?.sections?.arbiter;
    if (document === null || section === undefined) {
      await this.looking;
      [this.told, this.observed, this.hearings] = [null, undefined, []];
      await this.options.server.remove();
      return { aim: '', steps: [], failures: [] };
    }
    if (this.told === null || !isDeepStrictEqual(this.told.section, section)) {
      this.told = { machineId: document.machineId, section, paths: new VoterPaths(section) };
    }
    // Voters that are away take seconds to say nothing; the rest of the machine does not wait for that.
    this.looking ??= this.look(this.told).finally(() => (this.looking = null));
    const message = this.observed?.voter === 'failed' ? this.observed.trouble : null;
    return {
      aim: section.id,
      steps: [],
      failures: message === null ? [] : [{ subject: this.name, message, concerns: [] }],
    };
  }

  paths(): VoterPaths {
    if (this.told === null) throw new Error('this machine was told of no arbiter');
    return this.told.paths;
  }

  report(): ObservedArbiter | undefined {
    return this.observed;
  }

  async leadElsewhere(holderIds: readonly string[]): Promise<void> {
    const { told, hearings } = this;
    const { clock, log } = this.options;
    if (told === null || clock.monotonicMs() - this.leadPassedMs < LEAD_PAUSE_MS) return;
    const own = hearings.find(({ path, status }) => path.machineId === told.machineId && status?.isLeader === true);
    const busy = [told.machineId, ...holderIds];
    const next = hearings.find(({ path, status }) => status?.isVoting === true && !busy.includes(path.machineId));
    if (own === undefined || next === undefined) return;
    this.leadPassedMs = clock.monotonicMs();
    await told.paths
      .askAt(own.path, (post) => post('maintenance/transfer-leadership', { targetID: next.status?.memberId }))
      .catch((error: unknown) => log.warn('the lead of the arbiter stays here', { error: messageOf(error) }));
  }

  private async look(told: Told): Promise<void> {
    const [{ hasQuorum, voter, trouble }, hearings] = await Promise.all([this.sit(told), hear(told.paths)]);
    const own = hearings.find(({ path, status }) => path.machineId === told.machineId && status?.isVoting === true);
    const isApart = voter === 'follower' && own === undefined;
    const why = trouble ?? (isApart ? 'its etcd has not found the other voters' : null);
    const observed: ObservedArbiter = {
      ...{ id: told.section.id, hasQuorum, trouble: why === null ? null : oneLine(why, 500) },
      voter: isApart ? 'starting' : own?.status?.isLeader === true ? 'leader' : voter,
      heartbeats: hearings.filter(({ path }) => path.machineId !== told.machineId).map((one) => this.heartbeatOf(one)),
    };
    const isNews = !isDeepStrictEqual(observed, this.observed);
    [this.observed, this.hearings] = [observed, hearings];
    if (isNews) this.options.onChange();
  }

  private async sit({
    machineId,
    section,
    paths,
  }: Told): Promise<Pick<ObservedArbiter, 'hasQuorum' | 'voter' | 'trouble'>> {
    const { server, log } = this.options;
    const { members, silence } = await readMembers(paths).then(
      (list) => ({ members: list, silence: null }),
      (error: unknown) => ({ members: null, silence: messageOf(error) }),
    );
    const hasQuorum = members !== null;
    const self = section.voters.find((voter) => voter.machineId === machineId);
    try {
      if (self === undefined) {
        await server.remove();
        return { hasQuorum, voter: null, trouble: silence };
      }
      await server.prepare(section);
      const waiting = await new Seat(self, section, paths, server, log).advance(members);
      return { hasQuorum, voter: waiting === null ? 'follower' : 'starting', trouble: waiting ?? silence };
    } catch (error) {
      return { hasQuorum, voter: 'failed', trouble: messageOf(error) };
    }
  }

  private heartbeatOf({ path: { machineId, address }, status }: Hearing): ObservedArbiter['heartbeats'][number] {
    const isHeard = status !== null;
    const same = this.observed?.heartbeats.find(
      (one) => one.machineId === machineId && one.address === address && one.isHeard === isHeard,
    );
    return same ?? { machineId, address, kind: 'arbiter', isHeard, since: this.options.clock.now().toISOString() };
  }
}

const hear = (paths: VoterPaths): Promise<Hearing[]> =>
  Promise.all(
    paths.all.map(async (path) => ({
      path,
      status: await paths
        .askAt(path, async (post) => voterStatus.parse(await post('maintenance/status', {})))
        .catch(() => null),
    })),
  );
