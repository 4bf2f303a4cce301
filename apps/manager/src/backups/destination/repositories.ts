import type { EntityManager } from 'typeorm';
import { messagesVersionOf } from '#libs/contracts';
import type { MachineRole } from '#libs/domain';
import { nodeIdsOf, readDatabaseServices } from '../../databases/model/database-service.entity.js';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import { readEntities } from '../../platform/database/prepared.js';
import { hostNodeIdOf, livingReplica } from '../../storage/model/replica.js';
import { StoreEntity } from '../../storage/model/store.entity.js';

/** The backup repository of a store or a database service. */
export interface Repository {
  readonly name: string;
  /** The nodes that may write to it. */
  readonly nodeIds: readonly (string | null)[];
}

export async function readRepositories(tx: EntityManager): Promise<Repository[]> {
  const stores = await readEntities(tx, StoreEntity, 'ORDER BY id');
  const services = await readDatabaseServices(tx);
  return [
    ...stores.map((store) => ({
      name: store.name,
      nodeIds: livingReplica(store)?.copies.map(({ nodeId }) => nodeId) ?? [hostNodeIdOf(store)],
    })),
    ...services.map(({ id, spec }) => ({ name: `databases-${id}`, nodeIds: nodeIdsOf(spec) })),
  ];
}

/** Only these nodes get the destination's secrets, with which they can read the data of all sites. */
export const mayHostData = (
  { id, roles }: { readonly id: string; readonly roles: readonly MachineRole[] },
  repositories: readonly Repository[],
): boolean => roles.includes('storage') || repositories.some(({ nodeIds }) => nodeIds.includes(id));

export const canChangeCredentials = ({ report }: ReportingNode): boolean =>
  messagesVersionOf(report?.agentVersion) >= 5;
