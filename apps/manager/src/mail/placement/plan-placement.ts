import { type DismissedNode, type MailPlacement, NO_PLACEMENT } from '../model/mail-placement.js';

export interface PlacementFacts {
  /** The nodes that should run the service, in order of preference. Empty if there is no service. */
  readonly wantedIds: readonly string[];
  /** Whether a further node has the role `mail`, but cannot run the service at the moment. */
  readonly expectsStandby: boolean;
  readonly canHaveVoters: boolean;
  readonly hasQuorum: boolean;
  /** False until the node has reported its sections. */
  supportsSingle(nodeId: string): boolean;
  /** False once the node has been removed from the cluster. */
  exists(nodeId: string): boolean;
  hasApplied(nodeId: string, revision: number): boolean;
  nextRevisionOf(nodeId: string): number;
}

type Grant = Omit<MailPlacement, 'dismissed'>;

/**
 * Takes the next step towards the wanted nodes. A lease keeps candidates from serving at the same time, but nothing
 * does that for a single node. So whichever of its unconfirmed documents each node follows, a single node must be the
 * only one that may serve.
 */
export function planPlacement(present: MailPlacement, facts: PlacementFacts): MailPlacement {
  const granted = [...present.candidateIds, ...(present.singleId === null ? [] : [present.singleId])];
  const mayBeServing = [
    ...present.dismissed.filter(({ nodeId, revision }) => !facts.hasApplied(nodeId, revision)),
    ...granted.map((nodeId) => ({
      nodeId,
      wasSingle: nodeId === present.singleId,
      revision: facts.nextRevisionOf(nodeId),
    })),
  ].filter(({ nodeId }) => facts.exists(nodeId));
  const grant = chooseGrant(present, mayBeServing, facts);
  const dismissed = mayBeServing.filter(({ nodeId, wasSingle }) =>
    wasSingle ? nodeId !== grant.singleId : !grant.candidateIds.includes(nodeId),
  );
  return { ...grant, dismissed };
}

function chooseGrant(present: MailPlacement, mayBeServing: readonly DismissedNode[], facts: PlacementFacts): Grant {
  const { wantedIds, canHaveVoters } = facts;
  const lastSingleId = mayBeServing.find(({ wasSingle }) => wasSingle)?.nodeId;
  const allowedIds = wantedIds.filter((nodeId) => lastSingleId === undefined || nodeId === lastSingleId);
  const [firstId] = allowedIds;
  if (firstId === undefined) return NO_PLACEMENT;

  const role = { ...NO_PLACEMENT, candidateIds: allowedIds, needsArbiter: true };
  const single = { ...NO_PLACEMENT, singleId: firstId };
  const isCandidate = present.candidateIds.includes(firstId);
  if (present.keepsRole && isCandidate && wantedIds.length === 1 && canHaveVoters) return { ...role, keepsRole: true };
  if (!facts.supportsSingle(firstId) || mayBeServing.some(({ nodeId }) => nodeId !== firstId)) return role;
  if (!canHaveVoters) return single;
  if (wantedIds.length === 1) return isCandidate && facts.expectsStandby ? role : single;
  // A service that works is not given up for a role that no node could win yet.
  return present.singleId === firstId && !facts.hasQuorum ? { ...single, needsArbiter: true } : role;
}
