import { Injectable } from '@nestjs/common';
import { ChangesService } from '../changes/changes.service.js';
import { DatabaseServices } from '../databases/services/database-services.service.js';
import { StoresService } from '../storage/stores/stores.service.js';
import { DirectorSettingsService } from '../load-balancing/director-settings/director-settings.service.js';
import { RealServersService } from '../load-balancing/services/real-servers/real-servers.service.js';
import { NodeJoiningService } from '../nodes/core/node-joining.service.js';
import { NodesService } from '../nodes/core/nodes.service.js';
import { PackageInstallations } from '../nodes/core/package-installations.service.js';
import { OverlayService } from '../nodes/overlay/overlay.service.js';
import type { Actor } from '../platform/actor/actor.js';
import type { Scope } from '../platform/actor/scopes.js';
import { SYSTEM_ACTOR } from '../platform/actor/system-actor.js';
import { SecretCipher } from '../platform/secrets/secret-cipher.js';
import { ManagerPairService } from '../redundancy/manager-pair/manager-pair.service.js';
import { RedundancySettings } from '../redundancy/roles/orders/redundancy-settings.js';
import { RoleMoves } from '../redundancy/roles/orders/role-moves.js';
import { DirectorDrills } from '../redundancy/roles/virtual-ips/director-drills.js';
import { AddressActions } from './address-actions.js';
import { PAUSED_TAG } from './rules/facts.js';
import type { HaRun } from './rules/run.js';
import type { Action } from './rules/verdict.js';

const RUN_SCOPES: readonly Scope[] = ['cluster:write', 'nodes:write', 'services:write', 'storage:write'];

/** Lists the scopes that the actions would need as separate requests. */
export const listRunScopes = (steps: HaRun['steps']): readonly Scope[] =>
  steps.some(({ goal }) => goal.kind === 'site-addresses' || goal.kind === 'mail-address')
    ? [...RUN_SCOPES, 'addresses:write', 'sites:write']
    : RUN_SCOPES;

const ANY = { kind: 'any' } as const;
const TERMS = { dryRun: false } as const;

type Change = Exclude<Action, { kind: 'join' | 'install' | 'remove-node' }>;

/** Carries out the actions of a run through the same services as the API, in the name of the user who started it. */
@Injectable()
export class HaActions {
  constructor(
    private readonly joining: NodeJoiningService,
    private readonly nodes: NodesService,
    private readonly packages: PackageInstallations,
    private readonly redundancy: RedundancySettings,
    private readonly managers: ManagerPairService,
    private readonly directors: DirectorSettingsService,
    private readonly servers: RealServersService,
    private readonly stores: StoresService,
    private readonly databases: DatabaseServices,
    private readonly moves: RoleMoves,
    private readonly drills: DirectorDrills,
    private readonly overlay: OverlayService,
    private readonly addresses: AddressActions,
    private readonly changes: ChangesService,
    private readonly cipher: SecretCipher,
  ) {}

  /** Returns the operation to wait for. A change of the configuration has none, because agents keep retrying it. */
  async carryOut(run: HaRun, action: Action): Promise<string | null> {
    const actor = { ...SYSTEM_ACTOR, ...run.startedBy, scopes: new Set(listRunScopes(run.steps)) };
    if (action.kind === 'install') return this.packages.begin(actor, action.nodeId, action.sets, false);
    if (action.kind === 'join') {
      const joinKey = (await this.cipher.decrypt(run.joinKeys[action.nodeId] ?? '')) ?? '';
      // The warnings were judged when the run was started.
      const node = { joinKey, name: action.name, roles: [action.role], acceptWarnings: true };
      return (await this.joining.add(actor, node, false)).operationId;
    }
    if (action.kind === 'remove-node') {
      const query = { ...TERMS, force: true, confirm: action.name, drainSeconds: 0 };
      return (await this.nodes.remove(actor, action.nodeId, ANY, query)).operation?.id ?? null;
    }
    await this.change(actor, run, action);
    return null;
  }

  private change(actor: Actor, { firstId, secondId }: HaRun, action: Change): Promise<unknown> {
    const pairTerms = { ...TERMS, actor, precondition: ANY };
    const changeDatabase = (id: string, spec: object): Promise<unknown> =>
      this.changes.apply(this.databases.modification(actor, id, { spec }, ANY, TERMS));
    switch (action.kind) {
      case 'set-roles':
        return this.nodes.change(actor, action.nodeId, { spec: { roles: action.roles } }, ANY, TERMS);
      case 'set-tolerance':
        return this.redundancy.patch(actor, { spec: { outageToleranceSeconds: action.seconds } }, ANY, false);
      case 'set-tie-breaker': {
        const tieBreaker = { routerAddress: action.address, acceptsSplitBrain: true };
        return this.redundancy.patch(actor, { spec: { tieBreaker } }, ANY, false);
      }
      case 'pair-managers':
        return this.managers.set(pairTerms, {
          primaryNodeId: firstId,
          secondaryNodeId: secondId,
          quorumIp: action.address,
        });
      case 'unpair-managers':
        return this.managers.remove(pairTerms);
      case 'pair-directors': {
        const failover = { isEnabled: true, advertMilliseconds: action.advertMilliseconds };
        return this.directors.patch(actor, null, { spec: { failover } }, ANY, TERMS);
      }
      case 'add-server': {
        const { virtualServiceId, port, forwardingMethod, tunnel } = action.model;
        const spec = { nodeId: action.nodeId, port, forwardingMethod, tunnel };
        return this.servers.add(actor, virtualServiceId, { spec }, TERMS);
      }
      case 'set-server': {
        const { server, adminState } = action;
        const tags = [
          ...server.tags.filter((tag) => tag !== PAUSED_TAG),
          ...(adminState === 'enabled' ? [] : [PAUSED_TAG]),
        ];
        return this.servers.patch(
          actor,
          server.virtualServiceId,
          server.id,
          { tags, spec: { adminState } },
          ANY,
          TERMS,
        );
      }
      case 'set-replica':
        return this.changes.apply(
          this.stores.modification(actor, action.storeId, { spec: { replica: action.replica } }, ANY, TERMS),
        );
      case 'pair-database':
        return changeDatabase(action.serviceId, { standbyNodeId: secondId, address: action.address });
      case 'unpair-database':
        return changeDatabase(action.serviceId, { nodeId: firstId, standbyNodeId: null });
      case 'drill-role':
        return this.moves.begin(actor, action.role, { isDrill: true }, false);
      case 'drill-directors':
        return this.drills.drill(actor);
      case 'hand-over':
        return this.moves.begin(actor, action.role, { nodeId: action.nodeId, isDrill: false }, false);
      case 'enable-overlay':
        return this.overlay.enable(actor, { network: action.network }, false);
      default:
        return this.addresses.carryOut(actor, action);
    }
  }
}
