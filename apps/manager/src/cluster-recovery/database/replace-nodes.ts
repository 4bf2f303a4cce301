import type { EntityManager } from 'typeorm';
import { familyOf } from '#libs/domain';
import { PAIRING_TAG } from '../../load-balancing/services/node-address-rules.js';
import { PANEL_TAG } from '../../load-balancing/services/panel-service.js';

export interface NewNode {
  readonly id: string;
  /** The preferred address comes first. */
  readonly addresses: readonly string[];
}

/**
 * Removes all nodes and everything that paired them, and gives their real servers and SMS links to a node that is about
 * to join. Stores and database services stay without a node, as after a forced removal, until their data is recovered.
 */
export async function replaceNodes(tx: EntityManager, node: NewNode): Promise<void> {
  // These would send the panel and the sites to addresses that only the pair had.
  await tx.query('DELETE FROM virtual_service WHERE tags && $1', [[PANEL_TAG, PAIRING_TAG]]);
  await moveRealServers(tx, node);
  await tx.query(
    `UPDATE sms_link SET revision = revision + 1, spec = spec || jsonb_build_object('heldBy', NULL, 'nodeIds',
       CASE WHEN spec->'nodeIds' = '[]' THEN '[]' ELSE jsonb_build_array($1::text) END)`,
    [node.id],
  );
  await tx.query(`
    DELETE FROM machine;
    DELETE FROM observed_status;
    DELETE FROM arbiter;
    DELETE FROM overlay_host;
    DELETE FROM writer_role_order;
    DELETE FROM sms_pair;
    DELETE FROM mail_placement;
    DELETE FROM adopted_address;
    DELETE FROM adopted_service;
    DELETE FROM address WHERE purpose = 'quorum-ip';
    UPDATE cluster SET manager_pair = NULL, overlay = NULL, quorum_ip = NULL;
    UPDATE address SET preferred_director_id = NULL;
    UPDATE virtual_service SET director_ids = NULL, revision = revision + 1;
    UPDATE director_settings SET settings = settings #- '{failover,isEnabled}';
    UPDATE redundancy_settings SET spec = spec - 'tieBreaker' - 'movableAddresses' - 'usesVirtualMac',
      disabled = NULL, fence_devices = '{}';`);
}

/** Each virtual service keeps one real server for each port. Servers that were not nodes stay as they are. */
async function moveRealServers(tx: EntityManager, { id, addresses }: NewNode): Promise<void> {
  const [ipv4 = null, ipv6 = null] = ['ipv4', 'ipv6'].map((family) =>
    addresses.find((one) => familyOf(one) === family),
  );
  const newAddress = `CASE service.family WHEN 'ipv4' THEN $1::text ELSE $2::text END`;
  await tx.query(
    `DELETE FROM real_server WHERE (node_id IS NOT NULL OR address IN ($1, $2)) AND id NOT IN (
       SELECT min(server.id) FROM real_server server JOIN virtual_service service ON service.id = virtual_service_id
       WHERE (node_id IS NOT NULL OR server.address IN ($1, $2)) AND ${newAddress} IS NOT NULL
       GROUP BY service.id, server.port)`,
    [ipv4, ipv6],
  );
  // A director needs neither a tunnel nor NAT to reach itself, unless the port changes.
  await tx.query(
    `UPDATE real_server server SET node_id = $3, address = ${newAddress}, revision = server.revision + 1,
       admin_state = 'enabled', weight = greatest(weight, 1), upper_threshold = 0, lower_threshold = 0, tunnel = NULL,
       forwarding_method = CASE WHEN server.port IN (0, service.port) THEN 'direct-routing' ELSE 'masquerading' END
     FROM virtual_service service
     WHERE service.id = virtual_service_id AND (node_id IS NOT NULL OR server.address IN ($1, $2))`,
    [ipv4, ipv6, id],
  );
}
