// Runs a cluster of a release, and copies what it stores into the fixture.
import { cpSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { EtcdLeaseStore, VoterPaths } from '#libs/etcd';
import { MANAGER_ADDRESS, PASSWORD, PORTABLE_AGENT, PORTS, ReleaseCluster } from './cluster.mjs';
import { addHostingNode, recordHosting } from './hosting.mjs';
import { waitFor } from './processes.mjs';
import { recordSms, recordSpool, startProvider } from './sms.mjs';

const DOCUMENTS = fileURLToPath(new URL('cluster.yaml', import.meta.url));
const GATEWAY_ADDRESS = '198.51.100.41';
/** These nodes are also the witnesses, so that the manager chooses no other voters. */
const WITH_AGENT = [
  ['mail-1', 'standby', '198.51.100.51'],
  ['spare-1', 'standby', '198.51.100.52'],
  ['sms-1', 'sms', GATEWAY_ADDRESS],
];
const DIRECTOR_ADDRESS = '198.51.100.11';

const readJson = (file) => JSON.parse(readFileSync(file, 'utf8'));
export const writeJson = (file, value) => writeFileSync(file, `${JSON.stringify(value, null, 2)}\n`);

/**
 * Returns the credentials and ports that the tests need. Processes that are still running end with the caller's PID
 * namespace.
 */
export async function recordCluster(tree, work, target) {
  const cluster = new ReleaseCluster(tree, work);
  await cluster.start();
  await recordAgent(cluster, target);

  await cluster.moveToSegment();
  const dirs = {};
  for (const [name, role, address] of WITH_AGENT) {
    dirs[name] = (await cluster.addNode(name, [role, 'witness'], address, await cluster.addHost(address))).dir;
  }
  const hostingNode = await addHostingNode(cluster);
  const directorHost = await cluster.addHost(DIRECTOR_ADDRESS);
  await cluster.addNode('director-1', ['director'], DIRECTOR_ADDRESS, directorHost, { program: PORTABLE_AGENT });
  await cluster.insertNode('01JXYZ0000000000000000000S', 'sms-2', 'sms', '198.51.100.42');
  writeFileSync(join(work, 'passphrase'), `${PASSWORD}\n`);
  await cluster.runManager('backup', join(target, 'nodes-only.backup'), '--passphrase-file', join(work, 'passphrase'));

  const provider = await startProvider();
  await cluster.runCli(
    'firewall',
    'enable',
    '--member-networks',
    MANAGER_ADDRESS,
    '--accept-warnings',
    '--confirm-within',
    '600',
  );
  await waitFor('the firewall', () => cluster.runCli('firewall', 'confirm'));
  for (const dir of [target, work]) cpSync(DOCUMENTS, join(dir, 'cluster.yaml'));
  await cluster.runCli('apply', '-f', 'cluster.yaml', '--yes');
  writeFileSync(join(target, 'export.yaml'), await cluster.runCli('export'));
  writeJson(join(target, 'etcd.json'), await recordArbiter(cluster, dirs['mail-1']));
  writeJson(join(target, 'hosting.json'), await recordHosting(cluster, hostingNode, target));
  const origin = `http://${GATEWAY_ADDRESS}:9180`;
  writeJson(join(target, 'sms.json'), await recordSms(cluster, provider, origin));
  cpSync(join(dirs['sms-1'], 'sms/home/gateway.json'), join(target, 'gateway.json'));

  await cluster.runManager('backup', join(target, 'manager.backup'));
  await cluster.stopManager();
  writeJson(join(target, 'spool.json'), await recordSpool(provider, origin));
  cpSync(join(dirs['sms-1'], 'sms/home/spool'), join(target, 'spool'), { recursive: true });
  writeFileSync(join(target, 'database.sql'), await cluster.dump());
  cpSync(cluster.stateDir, join(target, 'manager'), { recursive: true });
  return { token: cluster.token, user: 'admin', password: PASSWORD, apiPort: PORTS.api, redisPort: PORTS.redis };
}

/**
 * Records an agent's state directory. Tests start real agents on this directory, so the node knows the manager only by
 * a loopback address, and has a role that changes nothing on the host.
 */
async function recordAgent(cluster, target) {
  const { dir, stop } = await cluster.addNode('node-1', ['standby'], '127.0.0.1');
  await waitFor('a report of node-1', async () => (await cluster.api('GET', '/nodes')).items[0].status.state === 'up');
  await stop();
  cpSync(dir, join(target, 'agent'), { recursive: true, filter: (from) => !statSync(from).isSocket() });
}

/** Records the keys in etcd while the group's role has a holder, and what the release's API says about that role. */
async function recordArbiter(cluster, voterDir) {
  const role = await waitFor('a holder of the writer role', async () => {
    const mail = await cluster.findNamed('/writer-roles', 'mail');
    return mail.holder !== null && mail.isProtected && mail;
  });
  const paths = new VoterPaths(readJson(join(voterDir, 'machine-state.json')).sections.arbiter);
  const entries = await new EtcdLeaseStore(() => paths).read('');
  return { roleId: role.id, holderId: role.holder.nodeId, epoch: role.epoch, entries };
}
