import { TOLERANCE_SECONDS } from '../redundancy/group.js';
import { CLIENT } from '../support/machines.js';
import { MailTraffic } from '../../shared/clients/mail-traffic.js';
import { eventually, expect, PATIENCE_MS } from '../../../lab/src/checks/expect.js';
import type { Scenario } from '../support/scenario.js';
import type { HostingCluster } from '../sites/hosting-cluster.js';
import { addSiteWithMailbox, askImap, MAIL, provideMailService, untilMailIsProtected } from './mail-setup.js';

const POWER_CUTS = 20;
const MESSAGES_BETWEEN = 10;
const SMTP_TIMEOUT_SECONDS = 3;
const IMAP_SECONDS = TOLERANCE_SECONDS + 10;

export const mailFailover: Scenario<HostingCluster> = {
  name: 'mail-failover',
  about: `the node that runs the mail service dies ${POWER_CUTS} times under traffic: every accepted message arrives`,
  run: async (cluster, measure) => {
    const { nodes } = cluster;
    await provideMailService(cluster);
    const address = await addSiteWithMailbox(cluster, 'letters');
    const recipient = { server: MAIL.address, address, password: MAIL.password };
    const traffic = new MailTraffic(nodes.machine(CLIENT), recipient, SMTP_TIMEOUT_SECONDS);
    const isImapBack = async (): Promise<boolean> =>
      (await askImap(cluster, address, 'INBOX', '-X', 'SEARCH 1', '--connect-timeout', '1')).startsWith('* SEARCH');
    const gaps: number[] = [];
    try {
      let holder = await untilMailIsProtected(cluster);
      while (gaps.length < POWER_CUTS) {
        await traffic.untilAccepted(MESSAGES_BETWEEN);
        const cutAtMs = performance.now();
        await nodes.powerOff(holder);
        await eventually('IMAP to answer', PATIENCE_MS, isImapBack);
        gaps.push((performance.now() - cutAtMs) / 1000);
        measure(`${holder.name} dies: IMAP is back after ${gaps.at(-1)?.toFixed(1)} s`);
        await nodes.powerOn(holder);
        holder = await untilMailIsProtected(cluster, holder);
      }
    } finally {
      await traffic.stop();
    }
    await eventually('the queue to be empty', PATIENCE_MS, async () =>
      (await cluster.cli('mail', 'retry')).includes('The queue is empty.'),
    );
    measure(await traffic.verify());
    expect(Math.max(...gaps) <= IMAP_SECONDS, `IMAP was unreachable for more than ${IMAP_SECONDS} s`);
  },
};
