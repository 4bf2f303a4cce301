import type { Schemas } from '#libs/api-client';
import { SFTP_PORT } from '#libs/contracts';
import { SWITCH_ADDRESS } from '../../../lab/src/install/machine.js';
import { writeDuring } from '../clients/write-during.js';
import { RECOVERY_MS, type WholeCluster } from './cluster.js';
import { MAILBOX, SITE, SMS, VIRTUAL_IP, WEB_SERVICE } from './layout.js';
import { makeHighlyAvailable } from './second-server.js';
import { enablePageCache, obtainCertificate, publishSite } from './site.js';
import { readFinishedSteps, runSteps, type Steps } from './steps.js';

const ALL_ROLES = 'director,storage,sms,app-server,dns,mail';
export const WAIT = `--wait ${RECOVERY_MS / 1000}`;
const MAKE_HIGHLY_AVAILABLE = 'Make it highly available while a visitor writes';
const listSteps = (failedWrites: string[]): Steps => ({
  'Let the first server host sites': ({ servers: [first] }) =>
    first.run(`directorate-setup --yes --hosting ${VIRTUAL_IP} --store-size 256M`),
  'Add a site': (cluster) => cluster.cli(`sites add ${SITE.domain} --user ${SITE.name} --quota 100M --wait`),
  'Turn its page cache on': enablePageCache,
  'Publish the site': publishSite,
  "Slow the site's health checks down": slowHealthChecks,
  'Obtain a certificate': (cluster) => obtainCertificate(cluster),
  [MAKE_HIGHLY_AVAILABLE]: async (cluster, say) =>
    failedWrites.push(...(await writeDuring(() => makeHighlyAvailable(cluster), say))),
  'Give both servers all roles': addRoles,
  'Balance the SMS gateways': balanceGateways,
  'Give the site a DNS zone': addZone,
  'Slow the other health checks down': slowHealthChecks,
  'Give the site a mailbox': (cluster) => addMailbox(cluster, MAILBOX.server),
  // With so few visitors, the connections that a failed server leaves behind would keep wlc away from it for minutes.
  'Send visitors to the servers in turn': (cluster) =>
    cluster.cli(`services update ${WEB_SERVICE} --scheduler rr ${WAIT}`),
});

/** Configures the cluster with the commands of the manual. Returns the writes that failed during the pairing. */
export async function setUpCluster(cluster: WholeCluster, say: (line: string) => void): Promise<string[]> {
  const finished = await readFinishedSteps(cluster);
  if (!finished.includes(MAKE_HIGHLY_AVAILABLE)) cluster.managerAddress = cluster.servers[0].address;
  const failedWrites: string[] = [];
  await runSteps(cluster, listSteps(failedWrites), say);
  return failedWrites;
}

async function addRoles(cluster: WholeCluster): Promise<void> {
  for (const { name } of cluster.servers) await cluster.cli(`nodes update ${name} --roles ${ALL_ROLES} ${WAIT}`);
}

export async function balanceGateways(cluster: WholeCluster): Promise<void> {
  await cluster.cli(`sms accounts add ${SMS.account} --senders SHOP`, `${SMS.password}\n`);
  await cluster.cli(`sms links add provider --smpp ${SWITCH_ADDRESS}:${SMS.providerPort} --system-id shop`, 'secret\n');
  await cluster.cli('sms routes add all --links provider');
  await cluster.cli(`services add sms-api ${VIRTUAL_IP} --template sms-http ${WAIT}`);
  for (const { name } of cluster.servers) await cluster.cli(`servers add sms-api --node ${name} ${WAIT}`);
}

export async function addZone(cluster: WholeCluster): Promise<void> {
  const names = '--name-servers ns1.hosting.example,ns2.hosting.example --contact hostmaster@hosting.example';
  await cluster.cli(`dns services add main --addresses ${VIRTUAL_IP} ${names} ${WAIT}`);
  await cluster.cli(`dns add ${SITE.name} ${SITE.domain} ${WAIT}`);
}

export async function addMailbox(cluster: WholeCluster, address: string): Promise<void> {
  const service = `--host-name mail.hosting.example --address ${address} --store main`;
  await cluster.cli(`mail services add main ${service}`);
  await cluster.cli(`mail domains add ${SITE.name} ${SITE.domain}`);
  await cluster.cli(`mail mailboxes add ${SITE.name} ${MAILBOX.address} --password`, `${MAILBOX.password}\n`);
}

/** The default timeout of one second is too short for these servers, and each probe of SFTP starts a process. */
export async function slowHealthChecks({ api }: WholeCluster): Promise<void> {
  const { items } = await api.get<{ items: Schemas['VirtualServiceView'][] }>('/virtual-services');
  for (const { id, spec } of items) {
    const checks = spec.health.checks.map((check) => {
      const intervalMs = check.kind === 'tcp' && spec.port === SFTP_PORT ? 10_000 : 3000;
      return Object.assign(check, { intervalMs, timeoutMs: intervalMs });
    });
    await api.send('PATCH', `/virtual-services/${id}`, { spec: { health: { checks } } }, { 'if-match': '*' });
  }
}
