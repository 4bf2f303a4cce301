import { Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import type { MachineSections, SectionContext, VirtualIpPin } from '../../../fleet/machine-documents/cluster-view.js';
import { ClusterViewReader } from '../../../fleet/machine-documents/cluster-view.reader.js';
import { sharedVirtualIps } from '../../../load-balancing/failover/shared-virtual-ips.js';
import { ObservationStore } from '../../../fleet/observations/observation-store.js';
import { Failover } from '../../../load-balancing/failover/failover.service.js';
import type { Holdings } from '../../../nodes/outages/node-holdings.js';
import { Clock } from '../../../platform/config/clock.js';
import { Transactor } from '../../../platform/database/transactor.js';
import { Voters } from '../../arbiter/voters.js';
import { RoleSources } from '../../sources/role-sources.js';
import type { RedundancyView } from '../api/redundancy.dto.js';
import type { WriterRoleView } from '../api/writer-role.dto.js';
import { readOrders } from '../../model/orders.js';
import { byMachine, leaseSecondsOf, sectionOf } from './role-section.js';
import { readSettings } from '../../model/settings.entity.js';
import { usualGapsMs } from '../../model/switches.js';
import { listHoldings } from './holdings.js';
import { redundancyView } from './redundancy-view.js';
import { roleViews } from './role-views.js';
import type { RolesSnapshot } from './roles-snapshot.js';
import { findAddressFaults, withRouterSettings } from './role-mobility.js';

export function roleAmong(roles: readonly WriterRoleView[], id: string): WriterRoleView {
  const role = roles.find((one) => one.id === id);
  if (role === undefined) throw new DomainError('not-found', `There is no writer role ${id}.`);
  return role;
}

/** Reads the writer roles with their orders and their current status. */
@Injectable()
export class RoleStatus implements OnApplicationBootstrap {
  /** The last snapshot of committed data. The watches of the roles renew it every few seconds. */
  private recent: { readonly snapshot: RolesSnapshot; readonly context: SectionContext } | null = null;

  constructor(
    private readonly views: ClusterViewReader,
    private readonly sources: RoleSources,
    private readonly voters: Voters,
    private readonly failover: Failover,
    private readonly store: ObservationStore,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  async onApplicationBootstrap(): Promise<void> {
    await this.snapshot();
  }

  /** Builds the `writerRoles` section for each candidate. */
  async sections(tx: EntityManager, context: SectionContext): Promise<Map<string, MachineSections>> {
    const definitions = await this.sources.read(tx, context);
    if (definitions.length === 0) return new Map();
    const settings = await readSettings(tx, this.clock.now());
    const section = sectionOf(definitions, context, settings, await readOrders(tx));
    return byMachine(withRouterSettings(section, context, settings.spec));
  }

  async readLeaseSeconds(tx: EntityManager): Promise<number> {
    return leaseSecondsOf((await readSettings(tx, this.clock.now())).spec.outageToleranceSeconds);
  }

  async pins(tx: EntityManager): Promise<VirtualIpPin[]> {
    const { disabled } = await readSettings(tx, this.clock.now());
    return disabled?.virtualIps?.map(({ nodeId, addresses }) => ({ nodeId, addresses, until: disabled.until })) ?? [];
  }

  async readMovableAddresses(tx: EntityManager): Promise<string[]> {
    return (await readSettings(tx, this.clock.now())).spec.movableAddresses ?? [];
  }

  async snapshot(tx: EntityManager = this.transactor.reader): Promise<RolesSnapshot> {
    const context = await this.views.context(tx);
    const [settings, orders] = [await readSettings(tx, this.clock.now()), await readOrders(tx)];
    const section = sectionOf(await this.sources.read(tx, context), context, settings, orders);
    const roleIds = section.roles.map(({ id }) => id);
    const facts: RolesSnapshot = {
      settings,
      orders,
      section,
      usualGapsMs: await usualGapsMs(tx, roleIds),
      shortfalls: await this.sources.shortfalls(tx, context),
      voterIds: (await this.voters.read(tx)).map(({ machineId }) => machineId),
      machines: new Map(context.machines.map((machine) => [machine.id, machine])),
      ...this.observe(context),
    };
    const snapshot = { ...facts, addressFaults: findAddressFaults(facts, context) };
    if (tx === this.transactor.reader) this.recent = { snapshot, context };
    return snapshot;
  }

  private observe({ machines }: SectionContext): Pick<RolesSnapshot, 'observations' | 'now'> {
    return { observations: new Map(machines.map(({ id }) => [id, this.store.getLatest(id)])), now: this.clock.now() };
  }

  async roles(tx?: EntityManager): Promise<WriterRoleView[]> {
    return roleViews(await this.snapshot(tx));
  }

  /** Every view of a node needs this, so it combines the current reports with the last snapshot and makes no query. */
  holdings(): Holdings {
    if (this.recent === null) return new Map();
    const { snapshot, context } = this.recent;
    return listHoldings({ ...snapshot, ...this.observe(context) }, context);
  }

  /** Like `holdings`, this makes no query. */
  recentRoles(): WriterRoleView[] {
    return this.recent === null ? [] : roleViews({ ...this.recent.snapshot, ...this.observe(this.recent.context) });
  }

  async overview(tx: EntityManager = this.transactor.reader): Promise<RedundancyView> {
    const snapshot = await this.snapshot(tx);
    const view = await this.views.read(tx);
    const groups = sharedVirtualIps(view).length === 0 ? [] : (await this.failover.describe(tx, view)).groups;
    const obstacle = snapshot.section.roles.length === 0 ? await this.voters.obstacle(tx) : null;
    return redundancyView(snapshot, { view, groups }, obstacle);
  }
}
