import { DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import type { ClusterRecord } from './cluster.js';
import { ClusterEntity } from './cluster.entity.js';

/** Reads the cluster record, which `init` creates. */
export async function readCluster(tx: EntityManager): Promise<ClusterRecord> {
  const [row] = await tx.find(ClusterEntity, { take: 1 });
  if (row === undefined) {
    throw new DomainError('unavailable', 'The database is not initialized.', {
      hint: 'Run the manager with `init` first.',
    });
  }
  const { id, name, topology, quorumIp, managerPair, overlay, epoch, endpointsSequence } = row;
  return { id, name, topology, quorumIp, managerPair, overlay, epoch, endpointsSequence };
}

/**
 * Starts a new manager term with a higher epoch. The epoch is the Unix time in seconds, so that after a database
 * restore it is still higher than any epoch that the nodes have seen.
 */
export async function beginEpoch(tx: EntityManager, now: Date): Promise<number> {
  const row = await tx.findOneOrFail(ClusterEntity, { where: {}, lock: { mode: 'pessimistic_write' } });
  row.epoch = Math.max(row.epoch + 1, Math.floor(now.getTime() / 1000));
  await tx.save(row);
  return row.epoch;
}
