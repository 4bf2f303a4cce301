import { Entity, type EntityManager } from 'typeorm';
import { SpecEntity } from '../changes/kinds/spec.entity.js';
import { readEntities } from '../platform/database/prepared.js';

export interface DnsServiceSpec {
  readonly addresses: readonly string[];
  /** In ASCII form, without a final dot. */
  readonly nameServers: readonly string[];
  readonly contact: string;
  readonly secondaries: readonly string[];
  readonly keyName: string;
  /** Encrypted. Empty if there is none. */
  readonly keySecret: string;
}

@Entity('dns_service')
export class DnsServiceEntity extends SpecEntity {
  declare spec: DnsServiceSpec;
}

/** Reads the settings of the name servers. An undo can bring back a second service; the newest one then counts. */
export async function readDnsService(tx: EntityManager): Promise<DnsServiceEntity | undefined> {
  const [service] = await readEntities(tx, DnsServiceEntity, 'ORDER BY id DESC LIMIT 1');
  return service;
}
