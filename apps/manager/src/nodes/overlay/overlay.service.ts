import { Injectable } from '@nestjs/common';
import { OVERLAY_NODES_MAX } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { isInOverlay, type OverlayNetworks, overlayPrefixOf } from '#libs/net';
import type { EntityManager } from 'typeorm';
import type { Change } from '../../changes/change.js';
import { type ChangeResult, ChangesService } from '../../changes/changes.service.js';
import { ClusterEntity } from '../../fleet/cluster/cluster.entity.js';
import { ClusterViewReader } from '../../fleet/machine-documents/cluster-view.reader.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import type { Actor } from '../../platform/actor/actor.js';
import { namesIn } from '../../platform/common/names-in.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import { chooseOverlayNetworks, parseOverlayNetwork } from './choose-networks.js';
import { deleteOverlayHosts, numberNewHosts, readOverlayHosts } from './overlay-hosts.js';
import { OVERLAY_OFF, viewOverlay } from './overlay-status.js';
import { listOverlayUses } from './overlay-uses.js';
import type { EnableOverlay, OverlayView } from './overlay.dto.js';

type Frame = Pick<Change<unknown>, 'actor' | 'dryRun' | 'action' | 'title'>;
type Result = Promise<ChangeResult<ClusterEntity>>;

/** Turns the overlay network on and off, and shows its state. */
@Injectable()
export class OverlayService {
  constructor(
    private readonly changes: ChangesService,
    private readonly reader: ClusterViewReader,
    private readonly machines: MachineRepository,
    private readonly store: ObservationStore,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  async view(networks: OverlayNetworks | null): Promise<OverlayView> {
    if (networks === null) return OVERLAY_OFF;
    const machines = (await this.machines.list()).filter(({ state }) => state !== 'joining');
    const known = await readOverlayHosts(this.transactor.reader);
    // A dry run has stored no numbers.
    const hosts = [
      ...known,
      ...numberNewHosts(
        known,
        machines.map(({ id }) => id),
      ),
    ];
    const members = machines.map((machine) => ({
      ...machine,
      hostNumber: hosts.find(({ machineId }) => machineId === machine.id)?.hostNumber,
      observation: this.store.getLatest(machine.id),
    }));
    return viewOverlay(networks, members, this.clock.now());
  }

  enable(actor: Actor, { network }: EnableOverlay, dryRun: boolean): Result {
    const frame = { actor, dryRun, action: 'overlay.enable', title: 'Turn the overlay network on' };
    return this.change(frame, async (tx, { id, overlay }) => {
      if (overlay !== null) {
        if (network === undefined || parseOverlayNetwork(network) === overlay.ipv4) return overlay;
        throw new DomainError('conflict', `The overlay already has the network ${overlayPrefixOf(overlay, 'ipv4')}.`, {
          hint: 'Turn it off first.',
        });
      }
      const { machines, virtualIps, quorumIp } = await this.reader.context(tx);
      const joining = machines.filter(({ sections }) => sections?.includes('overlay') !== true);
      if (joining.length > 0)
        throw new DomainError('conflict', `Wait until these nodes have finished joining: ${namesIn(joining)}.`);
      if (machines.length > OVERLAY_NODES_MAX)
        throw new DomainError('conflict', `The overlay is limited to ${OVERLAY_NODES_MAX} nodes.`);
      const used = [...machines.flatMap(({ addresses }) => addresses), ...virtualIps, ...(quorumIp ? [quorumIp] : [])];
      return chooseOverlayNetworks(id, used, network);
    });
  }

  disable(actor: Actor, dryRun: boolean): Result {
    const frame = { actor, dryRun, action: 'overlay.disable', title: 'Turn the overlay network off' };
    return this.change(frame, async (tx, { overlay }) => {
      if (overlay === null) return null;
      const uses = listOverlayUses(await this.reader.read(tx), overlay);
      if (uses.length > 0)
        throw new DomainError('conflict', `The overlay network is in use: ${uses.slice(0, 20).join(', ')}.`);
      await deleteOverlayHosts(tx, await readOverlayHosts(tx));
      for (const { id, addresses } of await this.machines.list(tx))
        await this.machines.change(tx, id, {
          addresses: addresses.filter(({ address }) => !isInOverlay(address, overlay)),
        });
      return null;
    });
  }

  private change(
    frame: Frame,
    decide: (tx: EntityManager, cluster: ClusterEntity) => Promise<OverlayNetworks | null>,
  ): Result {
    return this.changes.apply({
      ...frame,
      work: async (tx) => {
        const cluster = await tx.findOneOrFail(ClusterEntity, { where: {}, lock: { mode: 'pessimistic_write' } });
        if (cluster.name === null) throw new DomainError('cluster-not-set-up', 'The cluster is not set up yet.');
        const subject = { type: 'cluster', id: cluster.id, name: cluster.name };
        const before = { overlay: cluster.overlay };
        cluster.overlay = await decide(tx, cluster);
        return { subject, before, after: { overlay: cluster.overlay }, object: await tx.save(cluster) };
      },
    });
  }
}
