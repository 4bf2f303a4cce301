import type { EntityManager } from 'typeorm';
import { preparedRows } from '../../platform/database/prepared.js';
import { readMailService } from './mail-service.entity.js';

/** A node that may no longer run the service as it did, and has not confirmed that yet. */
export interface DismissedNode {
  readonly nodeId: string;
  /** A single node has no lease that would end, so it serves until it gets its new document. */
  readonly wasSingle: boolean;
  /** The first revision of the node's document that has the dismissal. */
  readonly revision: number;
}

/** Which nodes may run the mail service. It outlasts the service, because a node can miss the service's deletion. */
export interface MailPlacement {
  /** The node that runs the service without a writer role. If set, there are no candidates. */
  readonly singleId: string | null;
  readonly candidateIds: readonly string[];
  readonly dismissed: readonly DismissedNode[];
  /** Also true while a single node serves until the arbiter has started. */
  readonly needsArbiter: boolean;
  /** Release 0.3 gave a role even to the only mail node. An update does not interrupt mail to change that. */
  readonly keepsRole: boolean;
}

export const NO_PLACEMENT: MailPlacement = {
  singleId: null,
  candidateIds: [],
  dismissed: [],
  needsArbiter: false,
  keepsRole: false,
};

export async function readMailPlacement(tx: EntityManager): Promise<MailPlacement> {
  const [row] = await preparedRows<{ record: MailPlacement }>(tx, 'SELECT record FROM mail_placement');
  return row?.record ?? NO_PLACEMENT;
}

/** Names the mail service if this node runs it alone. */
export async function listSingleMailServices(tx: EntityManager, nodeId: string): Promise<string[]> {
  const service = (await readMailPlacement(tx)).singleId === nodeId ? await readMailService(tx) : undefined;
  return service === undefined ? [] : [service.name];
}

export async function writeMailPlacement(tx: EntityManager, placement: MailPlacement): Promise<void> {
  await tx.query('INSERT INTO mail_placement (record) VALUES ($1) ON CONFLICT (is_only) DO UPDATE SET record = $1', [
    JSON.stringify(placement),
  ]);
}
