import type { PackageSet } from '#libs/contracts';
import type { AdminState, MachineRole } from '#libs/domain';
import { DomainError } from '#libs/errors';
import type { StoreReplicaSpec } from '../../storage/stores/store.dto.js';
import type { RealServerEntity } from '../../load-balancing/services/real-server.entity.js';
import type { WriterRoleView } from '../../redundancy/roles/api/writer-role.dto.js';
import { type Facts, findNode, type NodeFacts } from './facts.js';
import type { Servers, Step } from './run.js';

/** A change of the addresses at which clients are served. */
export type AddressAction =
  | { readonly kind: 'add-detour'; readonly address: string; readonly port: number; readonly target: string }
  | { readonly kind: 'remove-service'; readonly serviceId: string }
  | { readonly kind: 'copy-server'; readonly server: RealServerEntity; readonly address: string }
  | { readonly kind: 'remove-server'; readonly server: RealServerEntity }
  | { readonly kind: 'offer-services'; readonly addresses: readonly string[] }
  | { readonly kind: 'add-panel-service'; readonly address: string; readonly managerAddress: string }
  | { readonly kind: 'move-sites'; readonly siteIds: readonly string[]; readonly address: string }
  | { readonly kind: 'move-dns'; readonly from: string; readonly to: string }
  | { readonly kind: 'move-mail'; readonly serviceId: string; readonly address: string };

/** One request to another part of the manager. */
export type Action =
  | AddressAction
  | { readonly kind: 'enable-overlay'; readonly network: string }
  | { readonly kind: 'hand-over'; readonly role: WriterRoleView; readonly nodeId: string }
  | { readonly kind: 'join'; readonly nodeId: string; readonly name: string; readonly role: MachineRole }
  | { readonly kind: 'remove-node'; readonly nodeId: string; readonly name: string }
  | { readonly kind: 'install'; readonly nodeId: string; readonly sets: readonly PackageSet[] }
  | { readonly kind: 'set-roles'; readonly nodeId: string; readonly roles: MachineRole[] }
  | { readonly kind: 'set-tolerance'; readonly seconds: number }
  | { readonly kind: 'pair-managers' | 'set-tie-breaker'; readonly address: string }
  | { readonly kind: 'pair-directors'; readonly advertMilliseconds: number }
  | { readonly kind: 'add-server'; readonly nodeId: string; readonly model: RealServerEntity }
  | { readonly kind: 'set-server'; readonly server: RealServerEntity; readonly adminState: AdminState }
  | { readonly kind: 'set-replica'; readonly storeId: string; readonly replica: StoreReplicaSpec | null }
  | { readonly kind: 'pair-database'; readonly serviceId: string; readonly address: string }
  | { readonly kind: 'unpair-database'; readonly serviceId: string }
  | { readonly kind: 'drill-role'; readonly role: WriterRoleView }
  | { readonly kind: 'unpair-managers' | 'drill-directors' };

/** What a step needs next. Null means that it has reached its goal. */
export type Verdict = { readonly action: Action } | { readonly waitsFor: string; readonly progress?: number } | null;

export interface Situation extends Servers {
  readonly facts: Facts;
  readonly steps: readonly Step[];
  /** The step to judge. */
  readonly step: Step;
  /** Whether an action of this step has been completed. */
  readonly hasActed: boolean;
}

export const act = (action: Action): Verdict => ({ action });

/** Without a reason, there is nothing to wait for. */
export const waitFor = (reason: string | null | undefined): Verdict =>
  typeof reason === 'string' ? { waitsFor: reason } : null;

export function assertPresent<T>(found: T | undefined, what: string): T {
  if (found !== undefined) return found;
  throw new DomainError('not-found', `${what} of this run no longer exists.`, { hint: 'Start a new run.' });
}

export const getNode = (facts: Facts, nodeId: string): NodeFacts => assertPresent(findNode(facts, nodeId), 'A node');

export function addRoles({ id, roles }: NodeFacts, wanted: readonly MachineRole[]): Verdict {
  if (wanted.every((role) => roles.includes(role))) return null;
  // A new server joins as a standby, because it has none of its packages yet.
  const kept = roles.filter((role) => role !== 'standby');
  return act({ kind: 'set-roles', nodeId: id, roles: [...new Set([...kept, ...wanted])] });
}
