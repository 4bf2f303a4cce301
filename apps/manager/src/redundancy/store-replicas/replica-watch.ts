import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { ChangesService } from '../../changes/changes.service.js';
import { type ReportingNode, Reports } from '../../fleet/node-reports/reports.js';
import { livingReplica } from '../../storage/model/replica.js';
import { readReplicaReport } from '../../storage/stores/replica-status.js';
import { StoreEntity } from '../../storage/model/store.entity.js';
import { StoresService } from '../../storage/stores/stores.service.js';
import { SYSTEM_ACTOR } from '../../platform/actor/system-actor.js';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { readEntities } from '../../platform/database/prepared.js';
import { Transactor } from '../../platform/database/transactor.js';

const EVERY_MS = 2000;

type Place = Pick<StoreEntity, 'nodeId' | 'device' | 'replica'>;
const placeOf = ({ nodeId, device, replica }: Place): Place => ({ nodeId, device, replica });

export const replicatedStores = (tx: EntityManager): Promise<StoreEntity[]> =>
  readEntities(tx, StoreEntity, `WHERE replica->>'phase' <> 'ended' ORDER BY id`);

/** Returns the store's placement according to its nodes' reports; null if it is unchanged. */
function advanced(store: Place, machines: readonly ReportingNode[]): Place | null {
  const replica = livingReplica(store);
  if (replica === null) return null;
  const members = replica.copies
    .map((one) => ({ ...one, ...readReplicaReport(replica, one.nodeId, machines) }))
    .filter(({ isMember }) => isMember);
  // Find the node that keeps the store when the replica ends. If an admin has removed the other node from the cluster,
  // the remaining node's complete copy is used: the admin has accepted the loss of any data that only the removed node
  // had.
  const successor = members.find(
    ({ copy }) => copy !== undefined && (copy.isHeir || (copy.isWhole && members.length === 1)),
  );
  if (replica.phase === 'ending' && successor !== undefined) {
    return { nodeId: successor.nodeId, device: successor.device, replica: { ...replica, phase: 'ended' } };
  }
  const newest = Math.max(...members.map(({ role }) => role?.epoch ?? 0));
  const holder = members.find(({ role }) => role?.state === 'active' && role.epoch === newest);
  if (holder === undefined || holder.nodeId === replica.holderId) return null;
  return { ...placeOf(store), replica: { ...replica, holderId: holder.nodeId } };
}

/**
 * Records which node holds each replicated store, because moves and imports of sites need to know that node. Also
 * completes the removal of a replica. Failover works without this loop.
 */
@Injectable()
export class ReplicaWatch extends BackgroundLoop {
  constructor(
    private readonly transactor: Transactor,
    private readonly reports: Reports,
    private readonly stores: StoresService,
    private readonly changes: ChangesService,
  ) {
    super(EVERY_MS);
  }

  protected async work(): Promise<void> {
    const stores = await replicatedStores(this.transactor.reader);
    if (stores.length === 0) this.sleepUntilChanged(['store']);
    for (const store of stores) {
      const machines = await this.reports.readAll();
      if (advanced(store, machines) !== null) await this.recordPlacement(store, machines);
    }
  }

  private async recordPlacement({ id, name }: StoreEntity, machines: readonly ReportingNode[]): Promise<void> {
    await this.changes.apply({
      actor: SYSTEM_ACTOR,
      dryRun: false,
      action: 'store.follow',
      title: `Record the current node of the store ${name}`,
      work: async (tx) => {
        await lockUntilCommit(tx, 'hosting');
        const store = await this.stores.get(id, tx);
        const before = placeOf(store);
        const after = advanced(store, machines) ?? before;
        await tx.update(StoreEntity, { id }, after);
        return { subject: { type: 'store', id, name }, before, after, object: null };
      },
    });
  }
}
