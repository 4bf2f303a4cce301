import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Reports } from '../../../apps/manager/src/fleet/node-reports/reports.js';
import { AgentProcess } from '../harness/agent-process.js';
import { TestCluster } from '../harness/cluster.js';
import { runCli } from '../redundancy/command-line.js';

it('a real agent reports the destination as the manager has saved it', { timeout: 300_000 }, async () => {
  const cluster = await TestCluster.startJoinable();
  onTestFinished(() => cluster.stop());
  const { manager, stores, admin } = cluster;
  const agent = await AgentProcess.start(stores.dir, 'storage-1');
  onTestFinished(() => agent.kill());
  await cluster.ended(await admin.post('/nodes', { joinKey: await agent.setup(), roles: ['storage'] }));
  const readReport = async () => (await manager.app.get(Reports, { strict: false }).readAll())[0]?.report;
  await expect.poll(readReport).toHaveProperty('sections');

  const place = join(stores.dir, 'disk');
  await mkdir(place);
  for (const line of ['login', `backups enable ${place}`]) await runCli(manager, stores, line, 0);
  const [saved] = await manager.query<{ markerId: string }>('SELECT marker_id AS "markerId" FROM backup_destination');
  expect(saved?.markerId).toHaveLength(64);
  await expect.poll(readReport).toMatchObject({ backupDestination: { place, ...saved } });
});
