import { appendFile, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Schemas } from '#libs/api-client';
import { SFTP_PORT } from '#libs/contracts';
import { SWITCH_ADDRESS } from '../../install/support/machine.js';
import { eventually, waitUnless } from '../../scenarios/support/scenario.js';
import { RECOVERY_MS, type WholeCluster } from './cluster.js';
import { OUTAGE_TOLERANCE_SECONDS, ROLE_ADDRESSES, SMS, VIRTUAL_IP, VRRP_ADVERT_MS } from './layout.js';
import { obtainCertificate, publishSite } from './site.js';

const ALL_ROLES = 'director,storage,sms,app-server';
const WAIT = `--wait ${RECOVERY_MS / 1000}`;
const PAIR_MANAGERS = 'Pair the managers';
const STEPS = {
  'Add the nodes': addNodes,
  [PAIR_MANAGERS]: pairManagers,
  'Pair the directors': pairDirectors,
  'Replicate a store': replicateStore,
  'Pair the database servers': pairDatabases,
  'Publish a site': publishSite,
  'Obtain a certificate': obtainCertificate,
  'Balance the SMS gateways': balanceGateways,
  'Slow the health checks down': slowHealthChecks,
};

const until = (what: string, probe: () => Promise<unknown>): Promise<unknown> =>
  eventually(what, RECOVERY_MS, probe, 3000);

/** Configures the cluster with the commands of the manual. Skips the steps that an earlier run on these disks finished. */
export async function setUpCluster(cluster: WholeCluster, say: (line: string) => void): Promise<void> {
  const record = join(cluster.directory, 'finished-steps');
  const finished = (await readFile(record, 'utf8').catch(() => '')).split('\n');
  if (!finished.includes(PAIR_MANAGERS)) cluster.managerAddress = cluster.servers[0].address;
  for (const [title, step] of Object.entries(STEPS)) {
    if (finished.includes(title)) continue;
    await until('the manager to respond', () => cluster.api.get('/health'));
    say(title);
    await step(cluster);
    await appendFile(record, `${title}\n`);
  }
}

async function addNodes(cluster: WholeCluster): Promise<void> {
  const [first, second] = cluster.servers;
  // The first server becomes an app server once its store has a replica.
  const members = [
    [first, 'director,storage,sms'],
    [second, ALL_ROLES],
    [cluster.witness, 'witness'],
  ] as const;
  for (const [machine, roles] of members) {
    const [key = ''] = /dk1\.\S+/.exec(await machine.run('directorate-agent setup')) ?? [];
    await cluster.cli(`nodes add ${key} --name ${machine.name} --roles ${roles} --accept-warnings ${WAIT}`);
  }
  await cluster.cli(`redundancy update --outage-tolerance ${OUTAGE_TOLERANCE_SECONDS}s`);
}

async function pairManagers(cluster: WholeCluster): Promise<void> {
  const [first, second] = cluster.servers;
  await cluster.cli(`manager-pair setup ${first.name} ${second.name} --quorum-ip ${ROLE_ADDRESSES.manager}`);
  cluster.managerAddress = ROLE_ADDRESSES.manager;
  await until('the manager pair to be protected', async () => {
    const { status } = await cluster.api.get<Schemas['ManagerPairView']>('/manager-pair');
    waitUnless(status.state === 'protected', JSON.stringify(status));
    return true;
  });
}

async function pairDirectors(cluster: WholeCluster): Promise<void> {
  await cluster.cli(`director-settings update --failover on --failover-advert ${VRRP_ADVERT_MS} ${WAIT}`);
  await cluster.cli(`addresses add ${VIRTUAL_IP} --prefix-length 24 ${WAIT}`);
}

async function untilRoleIsProtected(cluster: WholeCluster, roleName: string): Promise<void> {
  await until(`${roleName} to be protected`, async () => {
    const role = (await cluster.readRoles()).find(({ name }) => name === roleName);
    waitUnless(role?.isProtected === true, `${role?.reason ?? ''} ${role?.unprotectedReasons.join(' ') ?? ''}`);
    return true;
  });
}

async function replicateStore(cluster: WholeCluster): Promise<void> {
  const [first, second] = cluster.servers;
  await cluster.cli(`stores add main --node ${first.name} --size 256M ${WAIT}`);
  await cluster.cli(`stores replicate main --node ${second.name} --address ${ROLE_ADDRESSES['store-main']}`);
  await untilRoleIsProtected(cluster, 'store-main');
  await cluster.cli(`nodes update ${first.name} --roles ${ALL_ROLES} ${WAIT}`);
}

async function pairDatabases(cluster: WholeCluster): Promise<void> {
  const [first, second] = cluster.servers;
  const pair = `--node ${first.name} --standby ${second.name} --address ${ROLE_ADDRESSES['database-main']}`;
  await cluster.cli(`database-services add main ${pair} --memory 128M`);
  await untilRoleIsProtected(cluster, 'database-main');
}

async function balanceGateways(cluster: WholeCluster): Promise<void> {
  await cluster.cli(`sms accounts add ${SMS.account} --senders SHOP`, `${SMS.password}\n`);
  await cluster.cli(`sms links add provider --smpp ${SWITCH_ADDRESS}:${SMS.providerPort} --system-id shop`, 'secret\n');
  await cluster.cli('sms routes add all --links provider');
  await cluster.cli(`services add sms-api ${VIRTUAL_IP} --template sms-http ${WAIT}`);
  for (const { name } of cluster.servers) await cluster.cli(`servers add sms-api --node ${name} ${WAIT}`);
}

/** The default timeout of one second is too short for these servers, and each probe of SFTP starts a process. */
async function slowHealthChecks({ api }: WholeCluster): Promise<void> {
  const { items } = await api.get<{ items: Schemas['VirtualServiceView'][] }>('/virtual-services');
  for (const { id, spec } of items) {
    const checks = spec.health.checks.map((check) => {
      const intervalMs = check.kind === 'tcp' && spec.port === SFTP_PORT ? 10_000 : 3000;
      return Object.assign(check, { intervalMs, timeoutMs: intervalMs });
    });
    await api.send('PATCH', `/virtual-services/${id}`, { spec: { health: { checks } } }, { 'if-match': '*' });
  }
}
