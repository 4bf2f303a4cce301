import type { Schemas } from '#libs/api-client';
import { STORAGE } from '../support/covered.js';
import { CLIENT } from '../support/machines.js';
import { MailTraffic } from '../../shared/clients/mail-traffic.js';
import { eventually, expect, waitUnless } from '../../../lab/src/checks/expect.js';
import type { Scenario, Suite } from '../support/scenario.js';
import { MIB } from '../storage/replica/filer-disk.js';
import { FIRST, SECOND, StoreCluster, USER } from '../storage/replica/store-cluster.js';

const RECIPIENT = { server: '10.86.0.202', address: 'info@shop.example', password: 'a-password-for-the-lab' };
/** The mail servers run in an emulated guest. */
const PATIENCE_MS = 900_000;
const SMTP_TIMEOUT_SECONDS = 90;

const mailOnNfs: Scenario<StoreCluster> = {
  name: 'mail-on-nfs',
  about: 'the store with the queue and the mailboxes loses power under traffic: every accepted message arrives',
  async run(cluster, measure) {
    const { api } = cluster.roles;
    await cluster.makeStore(128 * MIB);
    await cluster.addSite('shop');
    await api.change('PATCH', `/nodes/${cluster.roles.nodeId(USER)}`, { spec: { roles: ['app-server', 'mail'] } });
    const spec = { hostName: 'mail.hosting.example', address: RECIPIENT.server, store: 'main' };
    const path = `/mail-services/${(await cluster.create('/mail-services', { name: 'main', spec })).id}`;
    await cluster.create('/mail-domains', { site: 'shop', name: 'shop.example', spec: {} });
    await cluster.create('/mailboxes', {
      site: 'shop',
      name: RECIPIENT.address,
      spec: { password: RECIPIENT.password },
    });
    await cluster.replicate();
    const isUp = async (): Promise<true> => {
      const { status } = await api.get<Schemas['MailServiceView']>(path);
      waitUnless(status.state === 'up', status.reason);
      return true;
    };
    await eventually('the mail service to be up', PATIENCE_MS, isUp, 2000);

    const traffic = new MailTraffic(cluster.roles.machine(CLIENT), RECIPIENT, SMTP_TIMEOUT_SECONDS);
    try {
      await traffic.untilAccepted(5);
      await cluster.untilAt(FIRST, 'in-sync');
      await cluster.roles.machine(FIRST).killAll();
      await cluster.untilAt(SECOND, 'degraded');
      await traffic.untilAccepted(5);
    } finally {
      await traffic.stop();
    }
    const isQueueEmpty = async (): Promise<boolean> => {
      const { status, body } = await api.call<Schemas['MailQueueView']>('POST', `${path}/queue/retry`, {});
      waitUnless(status === 200 && body.total === 0, JSON.stringify(body));
      return true;
    };
    await eventually('the queue to be empty', PATIENCE_MS / 3, isQueueEmpty, 5000);
    measure(await traffic.verify());
    const mounts = await cluster.roles.run(USER, 'cat', '/proc/mounts');
    expect(mounts.includes('/srv/stores/main nfs4'), mounts);
  },
};

/** The mail service on a node that mounts a replicated store by NFS. */
export const mailStore: Suite<StoreCluster> = {
  name: 'mail-store',
  file: 'test/scenarios/mail/mail-suite.ts',
  covers: [...STORAGE, 'apps/node-agent/src/mail', 'libs/mail'],
  scenarios: [mailOnNfs],
  up: (place) => StoreCluster.up(place),
  traces: async (cluster) => {
    const logs = await cluster.roles
      .run(USER, 'sh', '-c', 'tail -n 25 /var/lib/directorate-mail/log/*.log')
      .catch(String);
    return `${logs}\n${await cluster.traces()}`;
  },
  down: (cluster) => cluster.roles.down(),
};
