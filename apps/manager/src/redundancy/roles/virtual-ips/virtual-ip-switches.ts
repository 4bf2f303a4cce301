import { Injectable } from '@nestjs/common';
import type { MachineReport, VirtualIpSwitch } from '#libs/contracts';
import type { EntityManager } from 'typeorm';
import { MachineRepository } from '../../../fleet/machines/machine.repository.js';
import { ReportNews } from '../../../fleet/observations/report-news.js';
import { DRILL, HAND_OVER } from '../../../load-balancing/failover/failover.service.js';
import { BackgroundLoop } from '../../../platform/common/background-loop.js';
import { newId } from '../../../platform/common/new-id.js';
import { Clock } from '../../../platform/config/clock.js';
import { rowsOf } from '../../../platform/database/rows-of.js';
import { Transactor } from '../../../platform/database/transactor.js';
import { insertSwitch, virtualIpsRoleId } from '../../model/switches.js';
import { addProviderTime, measureProviderMs } from '../../../fleet/node-reports/routing.js';
import { MachineStateRepository } from '../../../fleet/machine-documents/machine-state.repository.js';
import { isFresh } from '../../../fleet/observations/freshness.js';
import { ObservationStore } from '../../../fleet/observations/observation-store.js';

const RETRY_MS = 10_000;

/**
 * Stores one failover report for each move of shared virtual IPs, including moves made while no manager was running.
 */
@Injectable()
export class VirtualIpSwitches extends BackgroundLoop {
  /** The moves already seen, by director. Directors repeat their latest moves in every report. */
  private readonly known = new Map<string, ReadonlySet<string>>();
  private readonly unwritten = new Map<VirtualIpSwitch, string>();

  constructor(
    private readonly news: ReportNews,
    private readonly machines: MachineRepository,
    private readonly states: MachineStateRepository,
    private readonly store: ObservationStore,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {
    super(RETRY_MS, 0, 'Storing failover reports of virtual IPs is delayed');
  }

  override onApplicationBootstrap(): void {
    this.news.listen((machineId, report) => this.onReport(machineId, report));
    super.onApplicationBootstrap();
  }

  private onReport(machineId: string, { failover }: MachineReport): void {
    const keyOf = ({ routerId, at }: VirtualIpSwitch): string => `${routerId} ${at}`;
    const reported = failover?.switches ?? [];
    const fresh = reported.filter((one) => this.known.get(machineId)?.has(keyOf(one)) !== true);
    if (fresh.length === 0 && this.unwritten.size === 0) return;
    this.known.set(machineId, new Set(reported.map(keyOf)));
    for (const one of fresh) this.unwritten.set(one, machineId);
    this.runSoon();
  }

  protected async work(): Promise<void> {
    for (const [reported, machineId] of this.unwritten) {
      const complete = await this.withProviderTime(machineId, reported);
      if (complete === null) continue;
      await this.transactor.run((tx) => this.write(tx, machineId, complete));
      this.unwritten.delete(reported);
    }
  }

  /** Returns null while a provider has yet to move the addresses. */
  private async withProviderTime(machineId: string, reported: VirtualIpSwitch): Promise<VirtualIpSwitch | null> {
    const seen = this.store.getLatest(machineId);
    if (seen?.report.routing === undefined) return reported;
    const groups = (await this.states.newest()).get(machineId)?.sections?.failover?.groups;
    const addresses = groups?.find(({ routerId }) => routerId === reported.routerId)?.addresses ?? [];
    const providerMs = measureProviderMs(seen.report, addresses, reported.at);
    if (providerMs === 'pending' && isFresh(seen, this.clock.now())) return null;
    const complete = { ...reported, ...addProviderTime(reported.gapMs, providerMs === 'pending' ? null : providerMs) };
    // In a planned move, the former director keeps forwarding until the provider is done.
    return reported.cause === 'failure' ? complete : { ...complete, gapMs: reported.gapMs };
  }

  private async write(
    tx: EntityManager,
    machineId: string,
    { routerId, name, ...reported }: VirtualIpSwitch,
  ): Promise<void> {
    const nodes = (await this.machines.list(tx)).map((machine) => ({ nodeId: machine.id, name: machine.name }));
    const to = nodes.find(({ nodeId }) => nodeId === machineId);
    if (to === undefined) return;
    const from = nodes.find((node) => node.name === reported.from) ?? null;
    const order =
      from !== null && reported.cause === 'handover' ? await orderAt(tx, from.nodeId, reported.at) : undefined;
    await insertSwitch(tx, {
      ...reported,
      id: newId(this.clock.now()),
      roleId: virtualIpsRoleId(routerId),
      roleName: name,
      from,
      to,
      isDrill: order?.kind === DRILL,
      orderedBy: order?.name ?? null,
      kind: 'virtual-ips',
      decidedBy: 'directors',
      confirmedBy: null,
      epoch: 0,
    });
  }
}

/** Finds the operation that made a director release its addresses at that time, allowing for clock skew. */
async function orderAt(
  tx: EntityManager,
  nodeId: string,
  at: string,
): Promise<{ kind: string; name: string } | undefined> {
  const [order] = await rowsOf<{ kind: string; name: string }>(
    tx,
    `SELECT kind, actor->>'userName' AS name FROM operation
     WHERE subject_type = 'node' AND subject_id = $1 AND kind = ANY ($2)
       AND $3::timestamptz BETWEEN created_at - interval '5 s' AND coalesce(finished_at, 'infinity') + interval '5 s'
     ORDER BY abs(extract(epoch FROM $3::timestamptz - created_at)) LIMIT 1`,
    [nodeId, [HAND_OVER, DRILL, 'node.start-maintenance'], at],
  );
  return order;
}
