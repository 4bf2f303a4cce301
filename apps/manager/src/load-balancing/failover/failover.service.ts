import { setTimeout as sleep } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { canonicalAddress } from '#libs/domain';
import { actions, advise, DomainError, messageOf } from '#libs/errors';
import { MachineQuestions } from '../../fleet/commands/machine-questions.js';
import type { ClusterView } from '../../fleet/machine-documents/cluster-view.js';
import { ClusterViewReader } from '../../fleet/machine-documents/cluster-view.reader.js';
import { MachineStateRepository } from '../../fleet/machine-documents/machine-state.repository.js';
import { failoverOf } from './failover-settings.js';
import { addressesIn, type SharedVirtualIps, sharedVirtualIps } from './shared-virtual-ips.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import type { Actor } from '../../platform/actor/actor.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import { describeGroup, handoverObstacle } from './director-readiness.js';
import type { FailoverView, SharedVirtualIpsView } from './failover.dto.js';
import { findRouting } from '../../fleet/node-reports/routing.js';
import { isFresh } from '../../fleet/observations/freshness.js';
import { describeMoveFault } from '../../fleet/node-reports/address-mobility.js';

/**
 * How long to wait for a handover. This is longer than a director may need to release the addresses and to see that
 * another director holds them.
 */
const PATIENCE_MS = 20_000;
/** A move at Hetzner Robot takes about a minute, and may have to wait for an earlier move. */
const PROVIDER_PATIENCE_MS = 180_000;
const POLL_MS = 250;
/** Kinds of operations. */
export const HAND_OVER = 'director.hand-over';
export const DRILL = 'director.drill';

/** Reports which director holds which virtual IPs and whether another could take over, and orders handovers. */
@Injectable()
export class Failover {
  constructor(
    private readonly views: ClusterViewReader,
    private readonly states: MachineStateRepository,
    private readonly machines: MachineRepository,
    private readonly questions: MachineQuestions,
    private readonly store: ObservationStore,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  async view(): Promise<FailoverView> {
    const { reader } = this.transactor;
    return this.describe(reader, await this.views.read(reader));
  }

  /** Like `view`, for a caller that has already read the configuration. */
  async describe(tx: EntityManager, view: ClusterView): Promise<FailoverView> {
    const { isEnabled, advertMilliseconds, transport } = failoverOf(view.settings, view.clusterId);
    const shared = sharedVirtualIps(view);
    const documents = await this.states.newest(tx);
    const addresses = addressesIn(shared);
    const now = this.clock.now();
    const known = (id: string) => ({
      observation: this.store.getLatest(id),
      revision: documents.get(id)?.revision ?? 0,
    });
    return {
      isEnabled,
      advertMilliseconds,
      transport,
      groups: shared.map((group) => describeGroup(group, known, now, this.describeAddressFault(group, view))),
      unprotected: view.virtualIps
        .map(({ address }) => address)
        .filter((address) => !addresses.has(canonicalAddress(address))),
    };
  }

  /** Says for each group of virtual IPs why clients would not follow it to another director. */
  async listAddressFaults(): Promise<string[]> {
    const view = await this.views.readWithoutSections(this.transactor.reader);
    return sharedVirtualIps(view).flatMap((group) => this.describeAddressFault(group, view) ?? []);
  }

  isCheckingRouter(directorId: string): boolean {
    return this.store.getLatest(directorId)?.report.routerCheck?.isPending === true;
  }

  private describeAddressFault({ virtualIps, directors }: SharedVirtualIps, view: ClusterView): string | null {
    return describeMoveFault({ addresses: virtualIps, candidates: directors }, view, {
      reportOf: (id) => this.store.getLatest(id)?.report,
      drill: 'directorate directors drill',
    });
  }

  /** Makes a director hand all its shared virtual IPs to another. Refuses if no director could take over. */
  async handOver(
    actor: Actor,
    directorId: string,
    kind: typeof HAND_OVER | typeof DRILL = HAND_OVER,
  ): Promise<FailoverView> {
    const { id, name } = await this.machines.get(directorId);
    const { groups } = await this.view();
    const carried = groups.filter(({ directors }) => directors.some((one) => one.nodeId === id && one.isCarrier));
    if (carried.length === 0) {
      throw new DomainError(
        'conflict',
        `${name} holds no virtual IP that another director could take over.`,
        advise`See which director has which virtual IP ${actions.call('failover.get')}.`,
      );
    }
    const [obstacle] = carried.flatMap((group) => handoverObstacle(group) ?? []);
    if (obstacle !== undefined) {
      throw new DomainError('conflict', obstacle, { hint: 'Another director has to be ready first.' });
    }
    const preferred = carried.find(({ preferredDirectorId }) => preferredDirectorId === id);
    if (preferred !== undefined && kind !== DRILL) {
      throw new DomainError('conflict', `${name} would take ${preferred.addresses[0] ?? ''} back at once.`, {
        hint: 'It is the preferred director of these virtual IPs. Prefer another director or none, or put this node into maintenance.',
      });
    }
    try {
      await this.questions.queryNode(actor, {
        machineId: id,
        machineName: name,
        type: 'director.hand-over',
        payload: {},
        patienceMs: PATIENCE_MS,
        kind,
        title: `Hand the virtual IPs of ${name} over${kind === DRILL ? ' in a drill' : ''}`,
        step: 'Move the virtual IPs to another director',
      });
    } catch (error) {
      throw new DomainError('command-failed', messageOf(error));
    }
    for (const group of carried) await this.awaitProvider(group, id);
    return this.view();
  }

  /** Waits until the provider routes the group's addresses to their new holder. Throws if it cannot. */
  private async awaitProvider(group: SharedVirtualIpsView, formerId: string): Promise<void> {
    const addresses = group.addresses.map((address) => ({ address }));
    if (findRouting(this.store.getLatest(formerId)?.report, addresses).length === 0) return;
    // In a drill, a preferred director takes its addresses back at once.
    const heirs = group.directors.filter(({ nodeId }) => nodeId !== formerId || nodeId === group.preferredDirectorId);
    for (let waitedMs = 0; ; waitedMs += POLL_MS) {
      await sleep(POLL_MS);
      const held = heirs
        .map(({ nodeId }) => this.store.getLatest(nodeId))
        .flatMap((seen) => (isFresh(seen, this.clock.now()) ? findRouting(seen.report, addresses) : []))
        .filter(({ heldSince }) => heldSince !== null);
      const open = held.filter(({ confirmedAt }) => confirmedAt === null);
      if (held.length > 0 && open.length === 0) return;
      const [fault] = open.flatMap((routing) => routing.fault ?? []);
      const mayPass = fault === undefined || fault.code === 'slow' || fault.code === 'locked';
      if (mayPass && waitedMs < PROVIDER_PATIENCE_MS) continue;
      const message = `Another director holds the virtual IPs, but the provider has not moved them. ${fault?.message ?? ''}`;
      throw new DomainError('command-failed', message.trim(), {
        hint: 'That director keeps trying. Leave the former one running.',
      });
    }
  }
}
