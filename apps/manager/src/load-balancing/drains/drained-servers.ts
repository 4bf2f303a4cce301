import { Injectable } from '@nestjs/common';
import type { AdminState, DrainMode, Protocol } from '#libs/domain';
import type { EntityManager } from 'typeorm';
import { rowsOf } from '../../platform/database/rows-of.js';

/** The fields of a real server that drains need. */
export interface DrainableServer {
  readonly id: string;
  readonly virtualServiceId: string;
  readonly nodeId: string | null;
  readonly name: string;
  /** 0 if the server gets each packet on its original port. */
  readonly port: number;
  readonly adminState: AdminState;
  readonly weight: number;
  readonly upperThreshold: number;
  readonly serviceName: string;
  /** Null for a firewall mark service, which may carry any protocol. */
  readonly protocol: Protocol | null;
  readonly quorumWeight: number;
  /** 0 means that the server gets its full weight at once. */
  readonly slowStartSeconds: number;
}

const ENDPOINT = `CASE WHEN strpos(r.address, ':') > 0 THEN '[' || r.address || ']:' ELSE r.address || ':' END || r.port`;
const SERVERS = `SELECT r.id, r.virtual_service_id AS "virtualServiceId", r.node_id AS "nodeId", r.port,
    v.name || ' on ' || ${ENDPOINT} AS name, r.admin_state AS "adminState", r.weight, r.upper_threshold AS "upperThreshold",
    v.name AS "serviceName", v.protocol, coalesce((v.pool->'quorum'->>'weight')::int, 0) AS "quorumWeight",
    coalesce((v.pool->'slowStart'->>'seconds')::int, 0) AS "slowStartSeconds"
  FROM real_server r JOIN virtual_service v ON v.id = r.virtual_service_id`;

/** Reads and updates real servers on behalf of drains. */
@Injectable()
export class DrainedServers {
  async ofNodes(tx: EntityManager, nodeIds: readonly string[]): Promise<DrainableServer[]> {
    return rowsOf(tx, `${SERVERS} WHERE r.node_id = ANY ($1) ORDER BY r.id`, [nodeIds]);
  }

  async ofServices(tx: EntityManager, serviceIds: readonly string[]): Promise<DrainableServer[]> {
    return rowsOf(tx, `${SERVERS} WHERE r.virtual_service_id = ANY ($1) ORDER BY r.id`, [serviceIds]);
  }

  async findByIds(tx: EntityManager, ids: readonly string[]): Promise<DrainableServer[]> {
    return rowsOf(tx, `${SERVERS} WHERE r.id = ANY ($1) ORDER BY r.id`, [ids]);
  }

  /** Locks the service until the transaction ends, and returns the names of its enabled servers. */
  async enabledOf(tx: EntityManager, serviceId: string): Promise<string[]> {
    await tx.query('SELECT FROM virtual_service WHERE id = $1 FOR UPDATE', [serviceId]);
    const servers = await this.ofServices(tx, [serviceId]);
    return servers.filter(({ adminState }) => adminState === 'enabled').map(({ name }) => name);
  }

  async drain(tx: EntityManager, ids: readonly string[], mode: DrainMode): Promise<void> {
    await this.set(tx, ids, 'drain', mode);
  }

  /** Enables only the servers that are still draining, so that a state set by someone else is kept. */
  async enable(tx: EntityManager, ids: readonly string[]): Promise<void> {
    await this.lockServices(tx, ids);
    const rows = await rowsOf<{ id: string }>(
      tx,
      `SELECT id FROM real_server WHERE id = ANY ($1) AND admin_state = 'drain' FOR UPDATE`,
      [ids],
    );
    await this.set(
      tx,
      rows.map(({ id }) => id),
      'enabled',
      'graceful',
    );
  }

  /**
   * Locks the services of these servers. Every change locks a service before its servers, and locking in a different
   * order here could cause a deadlock.
   */
  private async lockServices(tx: EntityManager, ids: readonly string[]): Promise<void> {
    await tx.query(
      `SELECT id FROM virtual_service WHERE id IN (SELECT virtual_service_id FROM real_server WHERE id = ANY ($1))
       ORDER BY id FOR UPDATE`,
      [ids],
    );
  }

  private async set(tx: EntityManager, ids: readonly string[], state: AdminState, mode: DrainMode): Promise<void> {
    await this.lockServices(tx, ids);
    await tx.query(
      `UPDATE virtual_service SET revision = revision + 1, updated_at = now()
       WHERE id IN (SELECT virtual_service_id FROM real_server WHERE id = ANY ($1))`,
      [ids],
    );
    await tx.query(
      `UPDATE real_server SET admin_state = $2, drain_mode = $3, revision = revision + 1, updated_at = now()
       WHERE id = ANY ($1)`,
      [ids, state, mode],
    );
  }
}
