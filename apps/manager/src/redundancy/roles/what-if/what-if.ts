import { Injectable } from '@nestjs/common';
import { canonicalAddress } from '#libs/domain';
import { DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import type { ClusterView, ViewedVirtualService } from '../../../fleet/machine-documents/cluster-view.js';
import { ClusterViewReader } from '../../../fleet/machine-documents/cluster-view.reader.js';
import { ObservationsService } from '../../../fleet/observations/observations.js';
import type { VirtualServiceStatus } from '../../../fleet/observations/observed-status.js';
import { findAddressUser } from '../../../load-balancing/addresses/address-users.js';
import type { SharedVirtualIpsView } from '../../../load-balancing/failover/failover.dto.js';
import { Failover } from '../../../load-balancing/failover/failover.service.js';
import { listSingleMailServices } from '../../../mail/model/mail-placement.js';
import { type ConsequenceView, OUTCOMES } from '../../../nodes/outages/consequence.dto.js';
import type { ShutdownForecast } from '../../../nodes/outages/shutdown-forecasts.js';
import { storesKeptBy } from '../../../nodes/removal/removal-impact.js';
import { Transactor } from '../../../platform/database/transactor.js';
import type { WhatIfView } from '../api/what-if.dto.js';
import { RoleStatus } from '../status/role-status.js';
import { roleViews } from '../status/role-views.js';
import { nodeIn, type RolesSnapshot } from '../status/roles-snapshot.js';
import {
  type Addressed,
  forManager,
  forRoles,
  forService,
  forSingleMail,
  forStore,
  forVirtualIps,
  forVoters,
  forNodeAddress,
  withAddressFaults,
} from './consequences.js';
import { forecastRoles, forecastVirtualIps } from './shutdown.js';

/** The state of the cluster that the predictions for all nodes share. */
interface Situation {
  readonly snapshot: RolesSnapshot;
  readonly view: ClusterView;
  readonly groups: readonly SharedVirtualIpsView[];
  readonly services: readonly { readonly service: ViewedVirtualService; readonly status: VirtualServiceStatus }[];
}

const worstFirst = (a: ConsequenceView, b: ConsequenceView): number =>
  OUTCOMES.indexOf(a.outcome) - OUTCOMES.indexOf(b.outcome);

async function judgeNodeAddresses(
  tx: EntityManager,
  { nodeAddresses = [] }: Pick<ClusterView, 'nodeAddresses'>,
  nodeId: string,
): Promise<Addressed[]> {
  const consequences: Addressed[] = [];
  for (const { address } of nodeAddresses.filter((one) => one.nodeId === nodeId))
    consequences.push(forNodeAddress(address, await findAddressUser(tx, address)));
  return consequences;
}

const withoutAddresses = ({ addresses: _addresses, ...consequence }: Addressed): ConsequenceView => consequence;

/** Predicts the effects of a node's failure from the live configuration and the latest reports. */
@Injectable()
export class WhatIf {
  constructor(
    private readonly status: RoleStatus,
    private readonly views: ClusterViewReader,
    private readonly failover: Failover,
    private readonly observations: ObservationsService,
    private readonly transactor: Transactor,
  ) {}

  async predict(nodeId: string): Promise<WhatIfView> {
    const situation = await this.readSituation();
    if (!situation.snapshot.machines.has(nodeId))
      throw new DomainError('not-found', `The cluster has no member ${nodeId}.`);
    return this.predictFailure(situation, nodeId);
  }

  /** Predicts the failure of each node on its own. */
  async predictAll(): Promise<WhatIfView[]> {
    const situation = await this.readSituation();
    const predictions: WhatIfView[] = [];
    for (const nodeId of situation.snapshot.machines.keys())
      predictions.push(await this.predictFailure(situation, nodeId));
    return predictions;
  }

  async predictShutdown(tx: EntityManager, nodeId: string): Promise<ShutdownForecast> {
    const snapshot = await this.status.snapshot(tx);
    const context = await this.views.context(tx);
    const isDirector = context.machines.some(({ id, roles }) => id === nodeId && roles.includes('director'));
    const forecast = forecastRoles(snapshot, nodeId);
    const virtualIps = isDirector
      ? await this.forecastDirector(tx, snapshot, nodeId)
      : { consequences: [], stranded: [] };
    const own = await judgeNodeAddresses(tx, context, nodeId);
    const consequences = [
      ...forManager(snapshot, context, nodeId),
      ...forecast.consequences,
      ...virtualIps.consequences,
      ...own.map(withoutAddresses),
      ...(await storesKeptBy(tx, nodeId)).filter(({ sites }) => sites > 0).map(forStore),
      ...(await listSingleMailServices(tx, nodeId)).map(forSingleMail),
    ];
    return {
      ...forecast,
      consequences: consequences.sort(worstFirst),
      stranded: [...forecast.stranded, ...virtualIps.stranded],
    };
  }

  private async forecastDirector(
    tx: EntityManager,
    snapshot: RolesSnapshot,
    nodeId: string,
  ): Promise<Pick<ShutdownForecast, 'consequences' | 'stranded'>> {
    const view = await this.views.read(tx);
    return forecastVirtualIps(snapshot, view, nodeId, (await this.failover.describe(tx, view)).groups);
  }

  private async readSituation(): Promise<Situation> {
    const { reader } = this.transactor;
    const snapshot = await this.status.snapshot();
    const view = await this.views.read(reader);
    const { groups } = await this.failover.describe(reader, view);
    const enabled = view.virtualServices.filter(({ isEnabled }) => isEnabled);
    const statuses = await this.observations.virtualServices(enabled.map(({ id }) => id));
    const services = enabled.flatMap((service, index) => {
      const status = statuses[index];
      return status === undefined ? [] : [{ service, status }];
    });
    return { snapshot, view, groups, services };
  }

  private async predictFailure({ snapshot, view, groups, services }: Situation, nodeId: string): Promise<WhatIfView> {
    const own = await judgeNodeAddresses(this.transactor.reader, view, nodeId);
    const addressed = withAddressFaults(
      [...forRoles(snapshot, nodeId), ...forVirtualIps(view, groups, nodeId), ...own],
      [...roleViews(snapshot), ...groups],
    );
    const fates = new Map(
      addressed.flatMap(({ addresses, outcome }) => addresses.map((one) => [canonicalAddress(one), outcome] as const)),
    );
    // Most services are not affected by most nodes, and judging them all for every node would take long.
    const affected = addressed.some(({ outcome }) => outcome === 'lost')
      ? services
      : services.filter(({ service }) => service.realServers.some((server) => server.nodeId === nodeId));
    const consequences = [
      ...forManager(snapshot, view, nodeId),
      ...forVoters(snapshot, nodeId),
      ...addressed.map(withoutAddresses),
      ...affected.flatMap(({ service, status }) => forService(service, status, fates, nodeId)),
      ...(await storesKeptBy(this.transactor.reader, nodeId)).map(forStore),
      ...(await listSingleMailServices(this.transactor.reader, nodeId)).map(forSingleMail),
    ].sort(worstFirst);
    return {
      ...nodeIn(snapshot, nodeId),
      isSurvivable: consequences.every(({ outcome }) => outcome !== 'lost'),
      consequences,
    };
  }
}
