import { type BenchPlace, inRounds } from '../bench.js';
import { HostingCluster } from '../growth/hosting-cluster.js';
import { cpuMsOf, Meter } from '../growth/meter.js';
import { BenchManager } from '../panel/bench-manager.js';

const ADDRESS = '10.77.250.53';
const IDLE_SECONDS = 10;

/** Measures the CPU time of the manager, PostgreSQL and Redis for a changed record, with one zone for each site. */
export async function measureManager({ projectDir }: BenchPlace, zoneCount: number): Promise<number[]> {
  const manager = await BenchManager.start(projectDir);
  const cluster = new HostingCluster(manager);
  try {
    await cluster.build({ nodes: 2, sites: zoneCount });
    await manager.database.query(`UPDATE machine SET roles = roles || '{dns}' WHERE 'app-server' = ANY (roles)`);
    // The rows are written directly, because a request for each would take long. The next change sends them.
    const { rows } = await manager.database.query<{ id: string }>(
      `INSERT INTO site_object (id, kind, name, site_id, revision, spec)
       SELECT '7' || substr(id, 2), 'dns-zone', domains[1], id, 1,
         jsonb_build_object('domain', domains[1], 'records', '[]'::jsonb, 'dnssec', false, 'signingKey', null)
       FROM site RETURNING id`,
    );
    await manager.ask('POST', '/addresses', { spec: { address: ADDRESS, prefixLength: 16 } });
    const spec = { addresses: [ADDRESS], nameServers: ['ns.example.net'], contact: 'dns@example.net' };
    await manager.ask('POST', '/dns-services', { name: 'main', spec });
    await manager.database.query('DELETE FROM configuration_change');
    let changeCount = 0;
    const changeRecord = async (): Promise<void> => {
      const records = [{ name: '@', type: 'TXT', value: `change ${(changeCount += 1)}` }];
      await manager.ask('PATCH', `/dns-zones/${rows[0]?.id ?? ''}`, { spec: { records } }, { 'if-match': '*' });
      await cluster.settle();
    };
    await changeRecord();
    await manager.database.query('VACUUM ANALYZE');
    const meter = new Meter(manager, cluster.redis);
    await meter.calibrate(IDLE_SECONDS);
    return (await inRounds(() => meter.measure(changeRecord))).map(cpuMsOf);
  } finally {
    await cluster.stop();
    await manager.stop();
  }
}
