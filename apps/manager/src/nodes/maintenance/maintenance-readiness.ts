import { Injectable } from '@nestjs/common';
import { Clock } from '../../platform/config/clock.js';
import type { AwaitedAddress } from '../../load-balancing/drains/awaited-addresses.js';
import { type DrainScope, NodeProgress } from '../../load-balancing/drains/node-progress.js';
import { MachineStateRepository } from '../../fleet/machine-documents/machine-state.repository.js';
import type { Machine } from '../../fleet/machines/machine.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { isFresh } from '../../fleet/observations/freshness.js';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { ConsequenceView } from '../outages/consequence.dto.js';
import { type ShutdownForecast, ShutdownForecasts } from '../outages/shutdown-forecasts.js';
import { canTakeOver } from './can-take-over.js';
import { applyForecast, decideReadiness, type OwnDirection, type SeenOnNode } from './decide-readiness.js';
import type { Readiness } from './maintenance.js';
import type { ReadinessView } from './maintenance.dto.js';

interface Observed {
  readonly servers: readonly SeenOnNode[];
  readonly direction: OwnDirection | null;
  readonly heldRoles: readonly string[];
  readonly forecast: ShutdownForecast;
  readonly awaited: readonly AwaitedAddress[];
}

const withAwaited = (forecast: ShutdownForecast, awaited: readonly AwaitedAddress[]): ShutdownForecast => ({
  ...forecast,
  delays: [...forecast.delays, ...awaited.map(({ reason }) => reason)],
});

/** Determines from the reports of all directors whether a node can be rebooted. */
@Injectable()
export class MaintenanceReadiness {
  constructor(
    private readonly progress: NodeProgress,
    private readonly machines: MachineRepository,
    private readonly states: MachineStateRepository,
    private readonly store: ObservationStore,
    private readonly forecasts: ShutdownForecasts,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  async assess(nodeId: string): Promise<ReadinessView> {
    const { servers, direction, heldRoles, forecast, awaited } = await this.observe(nodeId, 'all');
    const drained = decideReadiness(servers, direction, heldRoles);
    return { ...applyForecast(drained, withAwaited(forecast, awaited)), consequences: forecast.consequences };
  }

  /**
   * Judges only the drain, for callers that judge the losses themselves. `mayStay` selects the roles and virtual IPs that
   * need not leave the node if they have nowhere to go.
   */
  async assessDrain(
    nodeId: string,
    scope: DrainScope,
    mayStay: (loss: ConsequenceView) => boolean,
  ): Promise<Readiness> {
    const { servers, direction, heldRoles, forecast, awaited } = await this.observe(nodeId, scope);
    const staying = forecast.stranded.filter(mayStay);
    const keepsVirtualIps = direction?.others === 0 || staying.some(({ kind }) => kind === 'virtual-ip');
    const leavingRoles = heldRoles.filter((role) => !staying.some(({ name }) => name === role));
    const drained = decideReadiness(servers, keepsVirtualIps ? null : direction, leavingRoles);
    const needed = awaited.filter(
      ({ address, reason }) => !mayStay({ kind: 'virtual-ip', name: address, outcome: 'lost', reason }),
    );
    return applyForecast(drained, { ...withAwaited(forecast, needed), consequences: [], hazards: [] });
  }

  private async observe(nodeId: string, scope: DrainScope): Promise<Observed> {
    const servers = await this.progress.measure(nodeId, scope);
    const machine = await this.machines.get(nodeId);
    const forecast = await this.forecasts.predict(this.transactor.reader, nodeId);
    // The forecast also knows of a holder that has stopped reporting; the node itself also knows of a role it is stopping.
    const heldRoles = [...new Set([...forecast.heldRoles, ...(await this.heldRoles(nodeId))])];
    const direction = machine.roles.includes('director') ? await this.direction(machine) : null;
    const awaited = (await this.progress.listAwaitedAddresses(machine)).filter(({ isHeld }) => !isHeld);
    return { servers, direction, heldRoles, forecast, awaited };
  }

  private async heldRoles(nodeId: string): Promise<string[]> {
    const seen = this.store.getLatest(nodeId);
    const words = isFresh(seen, this.clock.now()) ? (seen.report.writerRoles ?? []) : [];
    const heldIds = words.flatMap(({ id, state }) => (state === 'standby' ? [] : id));
    if (heldIds.length === 0) return [];
    const roles = (await this.states.newest()).get(nodeId)?.sections?.writerRoles?.roles ?? [];
    return roles.flatMap(({ id, name }) => (heldIds.includes(id) ? name : []));
  }

  private async direction({ id }: Machine): Promise<OwnDirection> {
    const now = this.clock.now();
    const documents = await this.states.newest();
    const others = (await this.machines.list()).filter(
      (other) =>
        other.id !== id && other.state === 'member' && other.roles.includes('director') && !other.isInMaintenance,
    );
    const virtualIps = new Set(
      [...documents.values()]
        .flatMap(({ addresses, sections }) => [
          ...addresses.filter(({ purpose }) => purpose === 'virtual-ip'),
          ...(sections?.failover?.groups ?? []).flatMap((group) => group.addresses),
        ])
        .map(({ address }) => address),
    );
    const seen = this.store.getLatest(id);
    const isReady = (other: Machine): boolean => {
      const theirs = this.store.getLatest(other.id);
      const revision = documents.get(other.id)?.revision ?? 0;
      return isFresh(theirs, now) && canTakeOver(theirs.report, revision, seen?.report ?? null);
    };
    const carried = isFresh(seen, now)
      ? seen.report.addresses
          .filter(({ device }) => device !== 'lo')
          .map(({ address }) => address)
          .filter((address) => virtualIps.has(address))
      : null;
    return { others: others.length, areOthersReady: others.every(isReady), carried };
  }
}
