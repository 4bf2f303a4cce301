/**
 * A cluster with every time at the product's default. A server with one slow CPU cannot keep a lease of three seconds
 * while it does everything, so the manager runs on the witness, and SMS and mail are added only to measure them.
 */
import type { Schemas } from '#libs/api-client';
import { waitUnless } from '../../../lab/src/checks/expect.js';
import type { Grounds } from '../../../lab/src/install/grounds.js';
import { USER_MODE_LINUX } from '../../../lab/src/install/user-mode-boot.js';
import type { ClientKind } from '../clients/attempt.js';
import { expectPage } from '../clients/visitor.js';
import { until, WholeCluster } from './cluster.js';
import { installServer, installWitness, removeLastRun, saveCredentials } from './install.js';
import { MAILBOX, ROLE_ADDRESSES, SERVERS, SITE, VIRTUAL_IP, WEB_SERVICE, WITNESS } from './layout.js';
import { readJoinKey } from './second-server.js';
import { addMailbox, addZone, balanceGateways, WAIT } from './setup.js';
import { enablePageCache, obtainCertificate, publishSite } from './site.js';
import { runSteps, type Steps } from './steps.js';

export const LIGHT_CLIENTS: readonly ClientKind[] = ['page', 'cached', 'file', 'row', 'upload', 'dns', 'change'];

const ROLES = 'director,storage,app-server,dns';
const [FIRST, SECOND] = [SERVERS[0].name, SERVERS[1].name];

async function installLightCluster(grounds: Grounds, say: (line: string) => void): Promise<WholeCluster> {
  await removeLastRun();
  say('Install the packages on two servers, and the manager on a witness');
  const ofServers = {
    ...grounds,
    packages: grounds.packages.filter((file) => !file.includes('/directorate-manager_')),
  };
  const [witness, ...servers] = await Promise.all([
    installWitness(grounds, WITNESS, { hasManager: true }),
    installServer(ofServers, SERVERS[0]),
    installServer(ofServers, SERVERS[1]),
  ]);
  await witness.run(`directorate-setup --name main --topology one-nic --quorum-ip ${witness.address} --yes`);
  await saveCredentials(witness);
  say('Boot the servers with a kernel of their own');
  await Promise.all(servers.map((server) => server.run('sync').then(() => server.installKernel(USER_MODE_LINUX))));
  return new WholeCluster(grounds, servers, witness);
}

async function addNodes(cluster: WholeCluster): Promise<void> {
  for (const machine of cluster.machines) {
    const roles = machine === cluster.witness ? 'witness' : 'director,storage';
    await cluster.cli(`nodes add ${await readJoinKey(machine)} --roles ${roles} --accept-warnings ${WAIT}`);
  }
}

async function replicateStore(cluster: WholeCluster): Promise<void> {
  await cluster.cli(`stores add main --node ${FIRST} --size 256M ${WAIT}`);
  await cluster.cli(`stores replicate main --node ${SECOND} --address ${ROLE_ADDRESSES['store-main']} ${WAIT}`);
  await until('the replica', async () => {
    const store = await cluster.api.byName<Schemas['StoreView']>('/stores', 'main');
    waitUnless(store?.status.replica?.state === 'in-sync', 'The replica is not in sync.');
  });
}

async function setRoles(cluster: WholeCluster, roles: string): Promise<void> {
  for (const { name } of cluster.servers) await cluster.cli(`nodes update ${name} --roles ${roles} ${WAIT}`);
}

const STEPS: Steps = {
  'Add the nodes': addNodes,
  'Turn director failover on': (cluster) => cluster.cli(`director-settings update --failover on ${WAIT}`),
  'Add a virtual IP': (cluster) => cluster.cli(`addresses add ${VIRTUAL_IP} --prefix-length 24 ${WAIT}`),
  'Add a replicated store': replicateStore,
  'Let both servers host sites': (cluster) => setRoles(cluster, ROLES),
  'Add a database pair': (cluster) =>
    cluster.cli(
      `databases services add main --node ${FIRST} --standby ${SECOND} --address ${ROLE_ADDRESSES['database-main']} ${WAIT}`,
    ),
  'Add a site': (cluster) => cluster.cli(`sites add ${SITE.domain} --user ${SITE.name} --quota 100M ${WAIT}`),
  'Turn its page cache on': enablePageCache,
  'Publish the site': publishSite,
  'Obtain a certificate': (cluster) => obtainCertificate(cluster),
  'Create its table': () => until('the database', () => expectPage('/install.php', 'done')),
  'Give the site a DNS zone': addZone,
  // Otherwise the test's few visitors would all stay with the server that has survived the last power cut.
  'Send visitors to the servers in turn': (cluster) =>
    cluster.cli(`services update ${WEB_SERVICE} --scheduler rr --persistence off ${WAIT}`),
};

/** What the clients that are not in `LIGHT_CLIENTS` need. */
export const FURTHER_STEPS: Readonly<Partial<Record<ClientKind, Steps>>> = {
  sms: {
    'Give both servers the role sms': (cluster) => setRoles(cluster, `${ROLES},sms`),
    'Balance the SMS gateways': balanceGateways,
  },
  mail: {
    'Give both servers the role mail': (cluster) => setRoles(cluster, `${ROLES},sms,mail`),
    'Give the site a mailbox': (cluster) => addMailbox(cluster, MAILBOX.server),
  },
};

export async function startLightCluster(
  grounds: Grounds,
  isResumed: boolean,
  say: (line: string) => void,
): Promise<WholeCluster> {
  const cluster = isResumed ? await WholeCluster.resume(grounds) : await installLightCluster(grounds, say);
  cluster.managerAddress = WITNESS.address;
  await runSteps(cluster, STEPS, say);
  return cluster;
}
