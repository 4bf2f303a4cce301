import { join } from 'node:path';
import type { Schemas } from '#libs/api-client';
import { databaseSocketPath } from '#libs/contracts';
import { eventually, expectEqual, type Measure, PATIENCE_MS } from '../../../lab/src/checks/expect.js';
import type { Scenario } from '../support/scenario.js';
import { APP_SERVERS, DATABASE_PASSWORD, type HostingCluster } from '../sites/hosting-cluster.js';

const NAME = 'ledger';
const POWER_CUTS = 20;
const ROWS_BETWEEN = 20;

/**
 * Cuts the power of the database's writer again and again, while the third node inserts rows. It fails if a confirmed row
 * is lost, and returns for how many seconds each cut has stopped the writes.
 */
export async function cutWriters(cluster: HostingCluster, count: number, measure: Measure): Promise<number[]> {
  const { nodes } = cluster;
  const [, , third] = APP_SERVERS;
  await cluster.createSiteWithDatabase(NAME);
  const service = await nodes.api.byName<Schemas['DatabaseServiceView']>('/database-services', 'main');
  const socket = databaseSocketPath(service?.id ?? '');
  const query = (sql: string): Promise<string> =>
    nodes.run(third, 'mariadb', '-N', '-S', socket, '-u', NAME, `-p${DATABASE_PASSWORD}`, NAME, '-e', sql);
  await eventually('the table', PATIENCE_MS, () => query('CREATE TABLE entry (id int PRIMARY KEY)').then(() => true));

  const confirmed: string[] = [];
  let [lastMs, longestGapMs] = [performance.now(), 0];
  const program = join(nodes.place.projectDir, 'dist/test/scenarios/programs/row-writer.js');
  const writing = await nodes.machine(third).spawn([process.execPath, program, socket, NAME, DATABASE_PASSWORD], {
    onLine: (line, stream) => {
      if (stream !== 'stdout') return;
      confirmed.push(line);
      longestGapMs = Math.max(longestGapMs, performance.now() - lastMs);
      lastMs = performance.now();
    },
  });
  const untilRowsFlow = (before = confirmed.length): Promise<unknown> =>
    eventually('rows to be confirmed', PATIENCE_MS, () => Promise.resolve(confirmed.length > before + ROWS_BETWEEN));

  const gaps: number[] = [];
  try {
    let writer = await cluster.untilDatabaseIsProtected();
    while (gaps.length < count) {
      await untilRowsFlow();
      longestGapMs = 0;
      await nodes.powerOff(writer);
      await untilRowsFlow();
      gaps.push(longestGapMs / 1000);
      const promised = [...confirmed];
      const stored = new Set((await query('SELECT id FROM entry')).split('\n'));
      expectEqual(
        promised.filter((id) => !stored.has(id)),
        [],
        'the confirmed rows that are lost',
      );
      measure(
        `${writer.name} dies: no write for ${Math.round(longestGapMs)} ms; all ${promised.length} rows are there`,
      );
      await nodes.powerOn(writer);
      writer = await cluster.untilDatabaseIsProtected(writer);
    }
  } finally {
    await writing.kill();
  }
  return gaps;
}

export const databaseFailover: Scenario<HostingCluster> = {
  name: 'database-failover',
  about: `the writer of a database pair dies ${POWER_CUTS} times: no confirmed row is lost, and each loser rejoins`,
  run: async (cluster, measure) => {
    await cutWriters(cluster, POWER_CUTS, measure);
  },
};
