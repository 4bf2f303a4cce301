import { replicaStatus } from '../../storage/stores/replica-status.js';
import { livingReplica } from '../../storage/model/replica.js';
import { handoverObstacle } from '../../load-balancing/failover/director-readiness.js';
import type { WriterRoleView } from '../../redundancy/roles/api/writer-role.dto.js';
import { listDelays } from '../../redundancy/roles/status/role-views.js';
import type { Facts } from './facts.js';
import { whyNotServing } from './judge-serving.js';
import { whyMailUnready } from './mail-readiness.js';
import { getNode, type Situation } from './verdict.js';

const firstReason = (reasons: readonly (string | null)[]): string | null => reasons.find((one) => one !== null) ?? null;

/** `isProtected` cannot be used here, because a role of two servers without a witness is never protected. */
export function whyRoleUnready(role: WriterRoleView | undefined): string | null {
  if (role === undefined) return 'The writer role does not exist yet.';
  if (role.move !== null) return [`${role.name} is moving to ${role.move.name}.`, ...listDelays(role)].join(' ');
  const troubles = role.candidates.flatMap(({ reason }) => reason ?? []);
  return [...(role.state === 'active' ? [] : [role.reason]), ...troubles].join(' ') || null;
}

export const whyDirectorsUnready = ({ failover }: Facts): string | null =>
  firstReason(
    failover.groups.flatMap((group) => [...group.directors.map(({ reason }) => reason), handoverObstacle(group)]),
  );

/** Says why one of the two servers could not take over everything from the other. */
export function whyUnready({ facts, firstId, secondId }: Situation): string | null {
  const roles = facts.roles.filter(({ candidates }) => candidates.some(({ nodeId }) => nodeId === secondId));
  const isOwn = ({ id }: { readonly id: string }): boolean => roles.some((role) => role.id === id);
  const replicas = facts.stores.flatMap((store) => livingReplica(store) ?? []).filter(isOwn);
  const witnesses = facts.nodes.filter((node) => node.roles.includes('witness'));
  const isVoting = witnesses.some(({ id }) => facts.voters.some(({ nodeId }) => nodeId === id));
  return firstReason([
    witnesses.length === 0 || isVoting ? null : 'The witness is not a voter yet.',
    ...facts.voters.map(({ reason }) => reason),
    ...roles.map(whyRoleUnready),
    ...replicas
      .map((one) => replicaStatus(one, facts.nodes))
      .map(({ state, reason }) => (state === 'in-sync' ? null : reason)),
    ...facts.databases.map(({ service, state, reason }) => (state === 'up' || !isOwn(service) ? null : reason)),
    whyDirectorsUnready(facts),
    ...[firstId, secondId].map((id) => whyNotServing(facts, getNode(facts, id))),
    ...[firstId, secondId].map((id) => whyMailUnready(facts, getNode(facts, id))),
  ]);
}
