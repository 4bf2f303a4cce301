import type { Schemas } from '#libs/api-client';
import { giveOwnFolders } from '../../../lab/src/machines/own-folders.js';
import type { ScenarioCluster } from '../support/cluster.js';
import { NODE_A, NODE_B, virtualIp } from '../support/machines.js';
import { createSite } from '../support/nfs-sites.js';
import { eventually, expect, type Measure, PATIENCE_MS, waitUnless } from '../../../lab/src/checks/expect.js';
import type { Scenario } from '../support/scenario.js';
import { removeSiteService } from '../support/service.js';

const [SITE_ADDRESS, DNS_ADDRESS] = [virtualIp('ipv4', 152), virtualIp('ipv4', 153)];
const DOMAIN = 'signed.example';
const SERVERS = [NODE_A, NODE_B];
const QUESTIONS = 20;

/** Asks once, as a resolver does before it retries. Returns an empty text if there is no answer. */
async function ask(cluster: ScenarioCluster, address: string, ...question: string[]): Promise<string> {
  const { exitCode, stdout } = await cluster.client.exec([
    'dig',
    `@${address}`,
    '+short',
    '+tries=1',
    '+time=2',
    ...question,
  ]);
  return exitCode === 0 ? stdout.trim() : '';
}

/** Validates an answer through the virtual IP, with nothing but the DS record. */
async function validates(cluster: ScenarioCluster, ds: string): Promise<boolean> {
  const anchor = `trust-anchors { ${DOMAIN} static-ds ${ds.replace(/\w+$/, '"$&"')}; };`;
  const script = `cat >"$0"; delv @${DNS_ADDRESS} -a "$0" +root=${DOMAIN} www.${DOMAIN}; rm "$0"`;
  const { stdout } = await cluster.client.exec(['sh', '-c', script, `/tmp/anchor-${process.pid}`], { stdin: anchor });
  return stdout.startsWith('; fully validated') && stdout.includes(SITE_ADDRESS);
}

async function setRoles(cluster: ScenarioCluster, roles: readonly string[]): Promise<void> {
  for (const { name } of SERVERS) {
    const { id = '' } = (await cluster.api.byName<Schemas['NodeView']>('/nodes', name)) ?? {};
    await cluster.api.finish(await cluster.api.change('PATCH', `/nodes/${id}`, { spec: { roles } }));
  }
}

async function proveChange(cluster: ScenarioCluster, zoneId: string, measure: Measure): Promise<void> {
  const records = [{ name: '@', type: 'TXT', value: 'changed' }];
  await cluster.api.change('PATCH', `/dns-zones/${zoneId}`, { spec: { records } });
  const { ms } = await eventually('both nodes to have the new record', PATIENCE_MS, async () => {
    const answers = await Promise.all(SERVERS.map(({ ipv4 }) => ask(cluster, ipv4, DOMAIN, 'TXT')));
    return answers.every((answer) => answer === '"changed"');
  });
  measure(`a changed record is on both nodes after ${ms} ms`);
}

async function proveDeath(cluster: ScenarioCluster, ds: string, measure: Measure): Promise<void> {
  const node = cluster.lab.machine(NODE_A.name);
  await node.exec(['sysctl', '-w', 'net.ipv6.conf.eth0.keep_addr_on_down=1']);
  await node.exec(['ip', 'link', 'set', 'eth0', 'down']);
  try {
    const { ms } = await eventually('every question to be answered again', PATIENCE_MS, async () => {
      const questions = Array.from({ length: QUESTIONS }, (_, index) =>
        ask(cluster, DNS_ADDRESS, DOMAIN, index % 2 === 0 ? '+tcp' : '+notcp'),
      );
      return (await Promise.all(questions)).every((answer) => answer === SITE_ADDRESS);
    });
    expect(await validates(cluster, ds), 'the answer of the remaining node does not validate');
    measure(`a node is dead: after ${ms} ms, all questions by UDP and TCP are answered, and the answers validate`);
  } finally {
    await node.exec(['ip', 'link', 'set', 'eth0', 'up']);
  }
}

async function run(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const { api } = cluster;
  const create = async (path: string, body: object): Promise<string> =>
    (await api.send<{ object: { id: string } }>('POST', path, body)).body.object.id;
  for (const address of [SITE_ADDRESS, DNS_ADDRESS])
    await api.run('POST', '/addresses', { body: { spec: { address } } });
  const site = await createSite(cluster, 'signed', { virtualIp: SITE_ADDRESS, php: false });
  for (const { name } of SERVERS) await giveOwnFolders(cluster.lab.machine(name));
  await setRoles(cluster, ['app-server', 'dns']);
  const spec = { addresses: [DNS_ADDRESS], nameServers: [`ns.${DOMAIN}`], contact: `dns@${DOMAIN}` };
  const serviceId = await create('/dns-services', { name: 'main', spec });
  const zoneId = await create('/dns-zones', { site: site.name, name: DOMAIN, spec: { dnssec: true } });
  const waitUntilUp = () =>
    eventually('the zone to be up', PATIENCE_MS, async () => {
      const { status } = await api.get<Schemas['DnsZoneView']>(`/dns-zones/${zoneId}`);
      waitUnless(status.state === 'up', status.reason);
      return status;
    });
  const ds = (await waitUntilUp()).value.signingKey?.ds ?? '';
  await eventually('an answer through the virtual IP to validate', PATIENCE_MS, () => validates(cluster, ds));
  measure('an answer through the virtual IP validates with the DS record that the API shows');

  await proveChange(cluster, zoneId, measure);
  await proveDeath(cluster, ds, measure);
  await waitUntilUp();

  for (const path of [`/dns-zones/${zoneId}`, `/dns-services/${serviceId}`, `/sites/${site.id}`])
    await api.finish(await api.change('DELETE', path));
  await setRoles(cluster, ['app-server']);
  await removeSiteService(cluster, SITE_ADDRESS);
}

export const dns: Scenario = {
  name: 'dns',
  about: 'two nodes answer for a signed zone through a virtual IP, also while one of them is dead',
  run,
};
