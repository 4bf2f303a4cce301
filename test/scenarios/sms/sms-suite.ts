import type { Schemas } from '#libs/api-client';
import { SMS, WRITER_ROLES } from '../support/covered.js';
import { expectEqual, sleep } from '../../../lab/src/checks/expect.js';
import type { Scenario, Suite } from '../support/scenario.js';
import { A, ADDRESS, B, GatewayPair, heardKinds } from './gateway-pair.js';
import { sendquickGuide } from './sendquick-guide.js';

const pairModes: Scenario<GatewayPair> = {
  name: 'sms-pair-modes',
  about: 'what each mode of an SMS pair takes over, and what it monitors',
  async run(pair, measure) {
    const { roles, traffic } = pair;
    const { api } = roles;
    const maintenance = `/nodes/${roles.nodeId(A)}/maintenance`;
    const beginMaintenance = async () => api.finish(await api.call('POST', maintenance, { reason: 'sms' }));
    await pair.setMode('standalone');
    await beginMaintenance();
    await pair.until('/sms/status', ({ links }: Schemas['SmsStatusView']) => links[0]?.owner, null);
    await sleep(3000);
    expectEqual((await api.get<Schemas['SmsStatusView']>('/sms/status')).links[0]?.owner, null, 'the holder');
    measure('standalone: B leaves the link of A alone');
    await api.finish(await api.change('DELETE', maintenance));

    await pair.setMode('full-data-sync');
    await pair.untilHeardBy(['http', 'icmp', 'smpp']);
    await pair.setMode('data-sync');
    await pair.untilHeardBy([]);
    measure(`data sync, B stands in for A: ${(await traffic.during(B.ipv4, beginMaintenance)).text}`);
    await traffic.untilBoundBy(B);
    await api.finish(await api.change('DELETE', maintenance));

    await pair.setMode('secondary');
    const hearsKeepalive = ({ status }: Schemas['RedundancyView']): boolean =>
      heardKinds(status.heartbeats.find(({ from, to }) => from.name === A.name && to.name === B.name)?.beats).includes(
        'smpp',
      );
    await pair.until('/redundancy', hearsKeepalive, true);
    const hung = await traffic.during(ADDRESS, async () => {
      await pair.signalGateway(B, 'SIGSTOP');
      await pair.until('/redundancy', hearsKeepalive, false);
      await pair.untilAddressOn([A]);
    });
    await pair.signalGateway(B, 'SIGKILL');
    measure(`A as secondary, the gateway of B hangs: ${hung.text}`);
  },
};

const drain: Scenario<GatewayPair> = {
  name: 'sms-drain',
  about: 'the gateway with the clients and the bind goes into maintenance: nothing is refused, lost or doubled',
  async run(pair, measure) {
    const { api } = pair.roles;
    const path = `/nodes/${pair.roles.nodeId(A)}/maintenance`;
    await pair.setMode('primary');
    const { refused, doubled, text } = await pair.traffic.during(ADDRESS, async () => {
      await api.finish(await api.call('POST', path, { reason: 'sms' }));
      await pair.untilAddressOn([B]);
      await pair.traffic.untilBoundBy(B);
    });
    await api.finish(await api.change('DELETE', path));
    measure(text);
    expectEqual({ refused, doubled }, { refused: 0, doubled: 0 }, 'the drain');
  },
};

const failover: Scenario<GatewayPair> = {
  name: 'sms-failover',
  about: "SIGKILL of a gateway and of the link's owner, in traffic",
  async run(pair, measure) {
    const { traffic } = pair;
    await pair.setMode('primary');
    measure(`a gateway: ${(await traffic.during(B.ipv4, () => pair.signalGateway(B, 'SIGKILL'))).text}`);
    measure(`the owner: ${(await traffic.during(ADDRESS, () => pair.signalGateway(A, 'SIGKILL'))).text}`);
  },
};

export const smsPairs: Suite<GatewayPair> = {
  name: 'sms-pair',
  file: 'test/scenarios/sms/sms-suite.ts',
  covers: [...SMS, ...WRITER_ROLES],
  scenarios: [pairModes, drain, failover, sendquickGuide],
  up: (place) => GatewayPair.up(place),
  traces: async ({ roles }) =>
    `${JSON.stringify(await roles.api.get('/sms/status').catch(String))}\n${await roles.traces()}`,
  down: ({ roles }) => roles.down(),
};
