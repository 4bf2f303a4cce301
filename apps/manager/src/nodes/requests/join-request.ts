import { randomBytes } from 'node:crypto';
import type { OperationActor } from '../../platform/actor/actor.js';

export const JOIN_REQUEST_STATES = ['pending', 'approved', 'expired'] as const;
export type JoinRequestState = (typeof JOIN_REQUEST_STATES)[number];

/** A host's request to join the cluster, made with a one-time token that a user created. */
export interface JoinRequest {
  readonly id: string;
  readonly revision: number;
  readonly createdAt: Date;
  readonly updatedAt: Date;
  readonly nodeId: string;
  readonly hostname: string;
  readonly addresses: readonly string[];
  readonly port: number;
  readonly fingerprint: string;
  /** When the join key in the request expires. */
  readonly expiresAt: Date;
  /** Where the request came from. */
  readonly remoteAddress: string;
  /** Who created the token. */
  readonly invitedBy: OperationActor;
  /** The operation that adds the node. Null until the request is approved. */
  readonly operationId: string | null;
}

/** Creates a 256-bit one-time token. The prefix makes a leaked token recognizable. */
export const newJoinToken = (): string => `dj_${randomBytes(32).toString('base64url')}`;

export const JOIN_TOKEN = /^dj_[A-Za-z0-9_-]{43}$/;

export function stateOf({ operationId, expiresAt }: JoinRequest, now: Date): JoinRequestState {
  if (operationId !== null) return 'approved';
  return expiresAt.getTime() > now.getTime() ? 'pending' : 'expired';
}
