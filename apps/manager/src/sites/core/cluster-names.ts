import type { EntityManager } from 'typeorm';
import { DOMAINS_BY_SERVICE } from '../../https/model/service-certificates.js';
import { rowsOf } from '../../platform/database/rows-of.js';

/** Reads the host names that the cluster itself uses: those of its services, its name servers and its nodes. */
export async function readClusterNames(tx: EntityManager): Promise<string[]> {
  const rows = await rowsOf<{ name: string }>(
    tx,
    `SELECT DISTINCT rtrim(lower(name), '.') AS name FROM (
       SELECT unnest(domains) FROM (${DOMAINS_BY_SERVICE}) services
       UNION ALL SELECT jsonb_array_elements_text(spec -> 'nameServers') FROM dns_service
       UNION ALL SELECT unnest(ARRAY[name, hostname]) FROM machine WHERE state = 'member') names (name)
     WHERE name LIKE '%._%' ORDER BY 1`,
  );
  return rows.map(({ name }) => name);
}
