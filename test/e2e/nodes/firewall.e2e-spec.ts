import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ulid } from 'ulid';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { firewallPlanKey } from '#libs/contracts';
import { EXIT } from '../../../apps/cli/src/exit-codes.js';
import { TestCluster } from '../harness/cluster.js';
import { queueTls } from '../harness/queue-tls.js';
import { KeepingNode, PatientArbiter } from '../redundancy/keeping-node.js';
import { runCli } from '../redundancy/command-line.js';

vi.setConfig({ testTimeout: 120_000 });

const PATIENCE = { timeout: 60_000 };
let cluster: TestCluster;
let node: KeepingNode;

const cli = (line: string, status = 0): Promise<string> => runCli(cluster.manager, cluster.stores, line, status);
const readSection = () => node.state?.sections?.firewall;

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  node = await KeepingNode.join(cluster.manager, cluster.stores, new PatientArbiter(), 1);
  const cutOff = [{ program: 'snmpd', protocol: 'udp', address: '*', port: 161, isOpenToMembers: false }];
  node.results.set('firewall.examine', { sshPorts: [22], cutOff, missingCommands: [] });
  await cluster.admin.put('/cluster', { name: 'main', spec: { topology: 'one-nic', quorumIp: '10.77.0.1' } });
  await cli('login');
});
afterAll(async () => {
  await node.leave();
  await cluster.stop();
});

it("sends a node's doctor its plan while the firewall is off", async () => {
  const [redis, requestId] = [await node.machine.connect(), ulid()];
  node.more.firewallPlanRequest = requestId;
  await expect.poll(() => redis.get(firewallPlanKey(node.machine.id, requestId)), PATIENCE).toContain('Agent');
  node.more = {};
  expect(readSection()).toBeUndefined();
});

it('warns before it cuts a program off, and rolls back without a confirmation', async () => {
  expect(await cli('firewall enable', EXIT.usage)).toMatch(/snmpd +udp\/161/);
  await cli('firewall enable --accept-warnings --confirm-within 30 --wait');
  expect(readSection()?.trial).toBeDefined();
  await expect.poll(readSection, PATIENCE).toBeUndefined();
});

it('needs a confirmation after apply too, and can be turned off during a trial', async () => {
  const file = join(cluster.stores.dir, 'firewall.yaml');
  await writeFile(file, 'kind: firewall\nname: cluster\nspec: { enabled: true }\n');
  expect(await cli(`apply -f ${file} --yes --wait`)).toContain('could lock you out');
  node.more.firewall = { state: 'unconfirmed', sshPorts: [22], trialId: readSection()?.trial?.id };
  await expect.poll(() => cli('firewall status'), PATIENCE).toMatch(/SSH +allow +tcp\/22/);
  await cli('firewall confirm');
  await cli('firewall rules add snmp --ports udp/161 --sources members');
  expect(await cli('export')).toContain('kind: firewall-rule');
  expect(await cli('firewall update --panel-sources 198.51.100.0/24')).toContain('could lock you out');
  expect(await cli('firewall disable --wait')).toContain('was undone');
  expect(readSection()).toBeUndefined();
});

it('refuses to keep listeners open while an agent would close them', async () => {
  expect(await cli('firewall enable --keep-listeners', EXIT.conflict)).toMatch(/agent on node-1 is too old/);
  await cli('firewall update --keep-listeners');
  expect(await cli('firewall enable --accept-warnings', EXIT.conflict)).toMatch(/agent on node-1 is too old/);
  node.more.agentVersion = '0.5.0';
  const readVersion = () => cluster.manager.query(`SELECT facts ->> 'agentVersion' AS version FROM machine`);
  await expect.poll(readVersion, PATIENCE).toEqual([{ version: '0.5.0' }]);
  await cli('firewall enable --keep-listeners --wait');
  expect(readSection()?.keepsListeners).toBe(true);
});
