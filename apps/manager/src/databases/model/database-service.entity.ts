import { Entity, type EntityManager } from 'typeorm';
import { SpecEntity } from '../../changes/kinds/spec.entity.js';
import { readEntities } from '../../platform/database/prepared.js';

export interface DatabaseServiceSpec {
  readonly nodeId: string;
  readonly standbyNodeId: string | null;
  /** The address that moves with the writer. A service that has one runs under a writer role. */
  readonly address: string | null;
  readonly prefixLength: number | null;
  /** The node that had the service's first data. */
  readonly founderId: string;
  readonly acceptsDataLoss: boolean;
  readonly port: number;
  readonly memoryMegabytes: number;
  /** The password is encrypted. */
  readonly external: { readonly host: string; readonly user: string; readonly password: string } | null;
}

@Entity('database_service')
export class DatabaseServiceEntity extends SpecEntity {
  declare spec: DatabaseServiceSpec;
}

export const readDatabaseServices = (tx: EntityManager): Promise<DatabaseServiceEntity[]> =>
  readEntities(tx, DatabaseServiceEntity, 'ORDER BY id');

export const nodeIdsOf = ({ nodeId, standbyNodeId }: DatabaseServiceSpec): string[] =>
  standbyNodeId === null ? [nodeId] : [nodeId, standbyNodeId];
