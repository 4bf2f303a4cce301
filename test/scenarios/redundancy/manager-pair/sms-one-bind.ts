import { SMS, WRITER_ROLES } from '../../support/covered.js';
import { CLIENT } from '../../support/machines.js';
import { eventually } from '../../../../lab/src/checks/expect.js';
import type { Scenario } from '../../support/scenario.js';
import { SmsTraffic } from '../../support/sms-traffic.js';
import { LIMIT_MS, PAIR_IP, type PairCluster, type Side } from './pair-cluster.js';

export const smsOneBind: Scenario<PairCluster> = {
  name: 'sms-one-bind',
  about: 'never two binds while an arbiter comes, the manager dies, and the arbiter goes',
  covers: [...SMS, ...WRITER_ROLES],
  needsFreshCluster: true,
  spoilsCluster: true,
  async run(cluster, measure) {
    const { roles, witness } = cluster;
    const [first, second] = cluster.sides;
    const gateways = [witness, second.member];
    for (const member of gateways) {
      const spec = { roles: [...member.roles, 'sms'] };
      await first.api.finish(await first.api.change('PATCH', `/nodes/${roles.nodeId(member)}`, { spec }));
    }
    const traffic = new SmsTraffic(roles.machine(CLIENT), first.api);
    await traffic.start(gateways.map((member) => roles.nodeId(member)));
    await traffic.untilBoundBy(witness);

    let epoch = 0;
    const step = async (what: string, side: Side, isFit: (next: number) => boolean, happen: () => Promise<unknown>) => {
      const look = async (): Promise<number | false> => {
        const next = Number(await cluster.sql(side, 'SELECT epoch FROM sms.link_term'));
        return isFit(next) && next;
      };
      traffic.api = side.api;
      const { text } = await traffic.during(witness.ipv4, async () => {
        await happen();
        epoch = (await eventually("the link's epoch", LIMIT_MS, look, 1000)).value;
      });
      traffic.expectOneBind();
      measure(`${what} (epoch ${epoch}): ${text}`);
    };
    const isNewer = (next: number): boolean => next > epoch;
    await step('the manager pair is set up', first, isNewer, () => cluster.paired());
    await step('the manager dies', second, isNewer, () => cluster.powerOff(first));
    await step('the link is moved', second, isNewer, () =>
      cluster.cli(PAIR_IP, 'sms', 'links', 'move', 'provider', second.member.name),
    );
    await traffic.untilBoundBy(second.member);
    await step(
      'the pair is removed',
      second,
      (next) => next === 0,
      () => cluster.cli(PAIR_IP, 'manager-pair', 'remove'),
    );
  },
};
