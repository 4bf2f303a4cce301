import { Injectable, type OnModuleInit } from '@nestjs/common';
import type { OverlaySection } from '#libs/contracts';
import { isInOverlay, OVERLAY_DEVICE, overlayAddressOf } from '#libs/net';
import type { EntityManager } from 'typeorm';
import { livingPair } from '../../fleet/cluster/manager-pair.js';
import { readCluster } from '../../fleet/cluster/read-cluster.js';
import type { MachineSections, SectionContext } from '../../fleet/machine-documents/cluster-view.js';
import { ClusterViewReader } from '../../fleet/machine-documents/cluster-view.reader.js';
import type { PlannedStep } from '../../fleet/machine-documents/section-steps.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { numberNewHosts, readOverlayHosts, saveOverlayHost } from './overlay-hosts.js';
import { buildOverlaySections } from './overlay-sections.js';

function listSteps(before: OverlaySection | undefined, after: OverlaySection | undefined): PlannedStep[] {
  if ((before === undefined) === (after === undefined)) return [];
  if (after === undefined)
    return [{ command: `ip link delete ${OVERLAY_DEVICE}`, reason: 'the overlay is turned off' }];
  const address = overlayAddressOf(after.networks, 'ipv4', after.hostNumber);
  return [{ command: `create ${OVERLAY_DEVICE} with the address ${address}`, reason: 'the node joins the overlay' }];
}

/** Adds the overlay to the documents of the nodes. */
@Injectable()
export class OverlayDocuments implements OnModuleInit {
  constructor(
    private readonly reader: ClusterViewReader,
    private readonly machines: MachineRepository,
  ) {}

  onModuleInit(): void {
    this.reader.contributeSections((tx, context, isPublished) => this.read(tx, context, isPublished));
    this.reader.contributeSteps({ overlay: listSteps });
  }

  private async read(
    tx: EntityManager,
    { overlay: networks }: SectionContext,
    isPublished: boolean,
  ): Promise<Map<string, MachineSections>> {
    if (networks === undefined) return new Map();
    // A node that is leaving stays a peer, because it still has to unmount its stores.
    const members = (await this.machines.list(tx)).filter(({ state }) => state !== 'joining');
    const known = await readOverlayHosts(tx);
    const added = numberNewHosts(
      known,
      members.map(({ id }) => id),
    );
    if (isPublished) for (const host of added) await saveOverlayHost(tx, host);
    const pair = livingPair(await readCluster(tx));
    const managerIds = pair !== null && isInOverlay(pair.address, networks) ? [pair.primaryId, pair.secondaryId] : [];
    const sections = buildOverlaySections({ networks, members, hosts: [...known, ...added], managerIds });
    return new Map([...sections].map(([id, overlay]) => [id, { overlay }]));
  }
}
