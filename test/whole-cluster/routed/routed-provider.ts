import { eventually, expect, expectEqual } from '../../../lab/src/checks/expect.js';
import type { Grounds } from '../../../lab/src/install/grounds.js';
import { listSubjects } from '../../shared/clients/mail-traffic.js';
import type { HetznerModel } from '../../shared/servers/hetzner/hetzner-model.js';
import { watchArp } from '../clients/arp.js';
import { deliverMail } from '../clients/mail.js';
import { pointDomainAt, visit } from '../clients/visitor.js';
import { SITE_WRITERS, writeDuring } from '../clients/write-during.js';
import { outside, RECOVERY_MS, WholeCluster } from '../cluster/cluster.js';
import {
  MAILBOX,
  OUTAGE_TOLERANCE_SECONDS,
  REPLACEMENT,
  SERVERS,
  SITE,
  VIRTUAL_IP,
  VISITOR_ADDRESSES,
  WEB_SERVICE,
  WITNESS,
} from '../cluster/layout.js';
import { readJoinKey } from '../cluster/second-server.js';
import { addMailbox, slowHealthChecks } from '../cluster/setup.js';
import { obtainCertificate, publishSite } from '../cluster/site.js';
import { readFinishedSteps, runSteps, type Steps } from '../cluster/steps.js';
import { VisitedPair } from '../guide/visited-pair.js';
import { cutPowerOfBoth, cutPowerOfHolder, moveInConsole, rebootHolder } from './failures.js';
import { rentCluster, rentServer } from './install.js';
import { countPlainPackets, FLOATING_IPS, routeContainer, startProvider } from './provider-network.js';

type Say = (line: string) => void;

const OWN_ADDRESS = SERVERS[0].address;
const PAIR_SERVERS = 'Pair the server while a visitor writes at its own address';
/** Three missed adverts have to fit into the three seconds that a failover may take. */
const ADVERT_MS = 400;
/** The overlay addresses that `ha enable` gives to the manager, the store and the database service. */
const ROLE_ADDRESSES = ['10.213.74.200', '10.213.74.201', '10.213.74.202'];

function useAddress(cluster: WholeCluster, address: string): void {
  cluster.managerAddress = address;
  pointDomainAt(address);
}

async function pairServers(cluster: WholeCluster, say: Say): Promise<void> {
  const hosts = `${await readJoinKey(cluster.servers[1])} --witness ${await readJoinKey(cluster.witness)}`;
  const addresses = `--site-address ${VIRTUAL_IP} --mail-address ${MAILBOX.server}`;
  const times = `--outage-tolerance ${OUTAGE_TOLERANCE_SECONDS}s --failover-advert ${ADVERT_MS}`;
  await writeDuring(() => cluster.cli(`ha enable ${hosts} ${addresses} ${times} --skip-drill --wait`), say);
  useAddress(cluster, VIRTUAL_IP);
}

async function checkVisitorAddresses(cluster: WholeCluster): Promise<void> {
  const servers = new Set<string>();
  const visitors = VISITOR_ADDRESSES.values();
  const visitOnce = async (): Promise<boolean> => {
    const visitor = visitors.next().value;
    const [server = '', seen] = (await visit('/who.php', visitor)).split(' ');
    expectEqual(seen, visitor, `the visitor's address on ${server}`);
    return servers.add(server).size === cluster.servers.length;
  };
  await eventually('both servers to see a visitor', RECOVERY_MS, visitOnce, 2000);
}

async function checkMail(server: string): Promise<void> {
  const subject = `mail-${Date.now()}`;
  const deliver = (): Promise<boolean> => deliverMail(subject, { ...MAILBOX, server }).then(() => true);
  await eventually(`${server} to accept a mail`, RECOVERY_MS, deliver, 3000);
  await eventually(
    'the mail to arrive',
    RECOVERY_MS,
    async () => (await listSubjects(outside, MAILBOX)).includes(subject),
    3000,
  );
}

/** The new server is not in the overlay yet, where the manager's address is. */
async function replaceFirstServer(pair: VisitedPair): Promise<void> {
  const { cluster } = pair;
  const [dead, survivor] = cluster.servers;
  await dead.cutPower();
  const [replacement] = await Promise.all([
    rentServer(cluster.grounds, REPLACEMENT, '--standby'),
    pair.untilServed(survivor),
  ]);
  await cluster.cli(`ha replace ${dead.name} ${await readJoinKey(replacement)} --skip-drill --wait`);
  await pair.untilRecovered();
}

function listSteps(pair: VisitedPair, provider: HetznerModel): Steps {
  const observed = (event: (pair: VisitedPair, provider: HetznerModel) => Promise<void>) => async () => {
    await pair.untilRecovered();
    await pair.check(() => event(pair, provider));
    await checkMail(MAILBOX.server);
    expectEqual(await countPlainPackets(), 0, 'the packets of NFS, MariaDB and DRBD that the provider could read');
  };
  return {
    'Let the first server host sites at its own address': ({ servers: [first] }) =>
      first.run('directorate-setup --yes --hosting --store-size 256M'),
    'Add a site': (cluster) => cluster.cli(`sites add ${SITE.domain} --user ${SITE.name} --quota 100M --wait`),
    'Publish the site': publishSite,
    'Obtain a certificate': (cluster) => obtainCertificate(cluster, OWN_ADDRESS),
    'Give the site a mailbox': async (cluster) => {
      await cluster.cli(`nodes update ${SERVERS[0].name} --roles director,storage,app-server,mail --wait`);
      await addMailbox(cluster, OWN_ADDRESS);
    },
    'Add the provider': (cluster) =>
      cluster.cli(
        `address-providers add hetzner --type hetzner-cloud --addresses ${FLOATING_IPS.join(',')} --endpoint ${provider.cloudEndpoint} --secret`,
        `${provider.secret}\n`,
      ),
    [PAIR_SERVERS]: pairServers,
    'Slow the health checks down': slowHealthChecks,
    'Send visitors to the servers in turn': (cluster) =>
      cluster.cli(`services update ${WEB_SERVICE} --scheduler rr --wait`),
    "Check that both servers see the visitor's address": checkVisitorAddresses,
    'Send mail to the old address': () => checkMail(OWN_ADDRESS),
    'Check that the firewall is on': async (cluster) => {
      const check = await cluster.cli('firewall check');
      expect(!check.includes('rpc'), `The firewall warns of programs that came with the cluster: ${check}`);
      const status = await cluster.cli('firewall status');
      for (const { name } of cluster.servers)
        expect(status.includes(`${name}: on`), `No firewall on ${name}: ${status}`);
    },
    'Cut the power of the holder': observed(cutPowerOfHolder),
    'Cut the power of the other server': observed(cutPowerOfHolder),
    "Move the address in the provider's console": observed(moveInConsole),
    'Reboot the holder': observed(rebootHolder),
    'Cut the power of both servers': observed(cutPowerOfBoth),
    'Replace the first server': observed(replaceFirstServer),
  };
}

export async function runRoutedProvider(grounds: Grounds, isResumed: boolean, say: Say): Promise<void> {
  const provider = await startProvider();
  const cluster = isResumed ? await WholeCluster.resume(grounds) : await rentCluster(grounds);
  await routeContainer(cluster.witness);
  useAddress(cluster, (await readFinishedSteps(cluster)).includes(PAIR_SERVERS) ? VIRTUAL_IP : OWN_ADDRESS);
  const fromWitness = ['ip', 'netns', 'exec', WITNESS.name, 'arping', '-I', 'dnet0'];
  const pair = new VisitedPair(cluster, SITE_WRITERS, say, (onReply) => watchArp(fromWitness, ROLE_ADDRESSES, onReply));
  try {
    await runSteps(cluster, listSteps(pair, provider), say);
  } catch (error) {
    await cluster.saveJournals();
    throw error;
  }
}
