import { expect, waitUnless } from '../../../lab/src/checks/expect.js';
import { until } from '../redundancy/group.js';
import { CLIENT } from '../support/machines.js';
import type { Scenario } from '../support/scenario.js';
import { A, ADDRESS, B, type GatewayPair } from './gateway-pair.js';

/** Sends a message as an application of sendQuick does, and waits until the provider has it. */
async function sendByCgi({ roles, traffic }: GatewayPair, text: string): Promise<void> {
  const query = new URLSearchParams({ tar_num: '+447700900123', tar_msg: text, tar_mode: 'text' });
  const url = `http://${ADDRESS}/cmd/system/api/sendsms.cgi?${query.toString()}`;
  await until('sendsms.cgi to accept a message', async () => {
    const answer = await roles.run(CLIENT, 'curl', '-sSf', '--noproxy', '*', '-m', '10', url);
    expect(answer.startsWith('Queued: '), `sendsms.cgi answered ${answer}`);
  });
  await traffic.untilTextArrives(text);
}

/** Makes the client keep the MAC address that it has learned, as hosts do that ignore gratuitous ARP. */
async function pinMac({ roles }: GatewayPair): Promise<void> {
  await until('the client to know the MAC address', async () => {
    const [, mac] = /lladdr (\S+)/.exec(await roles.run(CLIENT, 'ip', 'neigh', 'show', ADDRESS)) ?? [];
    waitUnless(mac !== undefined, 'it has no entry');
    await roles.run(CLIENT, 'ip', 'neigh', 'replace', ADDRESS, 'lladdr', mac, 'dev', 'eth0');
  });
}

/** The procedure of sendQuick's guide to high availability: two standalone gateways become primary and secondary. */
export const sendquickGuide: Scenario<GatewayPair> = {
  name: 'sendquick-guide',
  about: "sendQuick's procedure: primary and secondary with a virtual MAC and alerts, a failover and a failback",
  spoilsCluster: true,
  async run(pair, measure) {
    const { roles, traffic } = pair;
    await pair.setMode('standalone');
    await roles.runLine(`
      echo unused-password | directorate sms accounts add legacy --senders Shop --apis sendquick \
        --networks ${CLIENT.ipv4}/32 --http-port 80 --wait
      directorate redundancy update --virtual-mac on --wait
      directorate sms pairs update gateways --mode primary --address ${ADDRESS} --wait
      directorate alarms notification update --phones +447700900999 --min-severity warning --enable --wait`);
    await pair.untilInMode('primary');
    await pair.untilHeardBy(['http', 'icmp', 'smpp']);
    await sendByCgi(pair, 'through the primary');
    await pinMac(pair);

    const outage = await traffic.during(ADDRESS, async () => {
      await roles.powerOff(A);
      await pair.untilAddressOn([B]);
      await traffic.untilBoundBy(B);
    });
    measure(`the primary loses power: ${outage.text}`);
    await sendByCgi(pair, 'through the secondary');
    await traffic.untilTextArrives(`no heartbeats from its SMS partner ${A.name}`);
    measure('the secondary answers at the same IP and MAC address, and the admin gets an SMS');

    const failback = await traffic.during(ADDRESS, async () => {
      await roles.powerOn(A);
      await pair.untilInMode('primary');
    });
    measure(`the primary returns: ${failback.text}`);
    await sendByCgi(pair, 'after the failback');

    // sendQuick itself does not notice this failure, because its heartbeat has a cable of its own.
    const cut = await traffic.during(ADDRESS, async () => {
      await roles.cut(A, ['lan']);
      await pair.untilAddressOn([B]);
      await traffic.untilBoundBy(B);
    });
    measure(`only the primary's LAN cable is cut: ${cut.text}`);
    await sendByCgi(pair, 'with the cable cut');
  },
};
