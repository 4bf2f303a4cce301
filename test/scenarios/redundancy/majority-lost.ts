import { WRITER_ROLES } from '../support/covered.js';
import { member } from '../support/machines.js';
import {
  expectEqual,
  expectInTime,
  sleep,
  together,
  waitUnless,
  waitUnlessEqual,
} from '../../../lab/src/checks/expect.js';
import type { Scenario, Suite } from '../support/scenario.js';
import { Group, MAIL, MEMBERS, STANDBY, TOLERANCE_SECONDS, until, WEB, WITNESS } from './group.js';
import { RoleCluster } from './role-cluster.js';

const SECOND_WITNESS = member('witness-2', 35, 'witness', 'host');
/** Three of the five voters. None of them is a candidate for MAIL's identity. */
const LOST = [WEB, WITNESS, SECOND_WITNESS];

const untilAlarmSays = (cluster: RoleCluster, text: string): Promise<void> =>
  until(`the alarm to say "${text}"`, async () => {
    const { items } = await cluster.api.get<{ items: { code: string; message: string }[] }>('/alarms');
    const messages = items.flatMap(({ code, message }) => (code === 'role-quorum' ? message : [])).join();
    waitUnless(messages.includes(text), `the alarm says: ${messages}`);
  });

const majorityLost: Scenario<RoleCluster> = {
  name: 'majority-lost',
  about: 'a healthy server keeps its identity without a majority, and five voters survive the loss of two',
  run: async (cluster, measure) => {
    await cluster.api.change('PATCH', '/redundancy', { spec: { outageToleranceSeconds: TOLERANCE_SECONDS } });
    const group = await Group.up(cluster, { isPreloaded: true, minimumHoldSeconds: 1 }, measure);
    for (const regular of [MAIL, WEB]) await group.untilAt(regular, regular);
    await group.untilWhole({ voterCount: 5 });

    const loseMajority = async (): Promise<void> => {
      await together(LOST.map((one) => cluster.cut(one)));
      await sleep(2 * TOLERANCE_SECONDS * 1000);
      await untilAlarmSays(cluster, 'Still served: mail. Not served: web.');
      await group.untilAt(MAIL, MAIL);
    };
    const heal = async (): Promise<void> => {
      await together([...LOST, STANDBY].map((one) => cluster.reconnect(one)));
      await group.untilWhole({ voterCount: 5, withHeartbeats: false });
    };
    const gapMs = await group.stays('three of five voters lost, and back', MAIL, () => loseMajority().then(heal));
    expectInTime('the pause that the client saw', gapMs, 2000);

    // The standby may have taken WEB's identity when the majority returned.
    if ((await group.role(WEB)).holder?.name !== WEB.name) await group.handOver(WEB, WEB);
    await loseMajority();
    await cluster.cut(STANDBY);
    await sleep(TOLERANCE_SECONDS * 1000);
    expectEqual(await group.servers(MAIL), ['nobody', 'nobody'], 'without the confirmation of the standby');
    await heal();
    await until('the identity to be served again', async () => {
      waitUnlessEqual((await group.role(MAIL)).state, 'active', 'the API');
    });

    const [holder, successor] = (await group.role(MAIL)).holder?.name === MAIL.name ? [MAIL, STANDBY] : [STANDBY, MAIL];
    await group.moves('power cut of the holder and a witness', MAIL, successor, () =>
      together([holder, WITNESS].map((one) => cluster.powerOff(one))),
    );
  },
};

/** A cluster that is large enough for five voters. */
export const fiveVoters: Suite<RoleCluster> = {
  name: 'five-voters',
  file: 'test/scenarios/redundancy/majority-lost.ts',
  covers: WRITER_ROLES,
  scenarios: [majorityLost],
  up: (place) => RoleCluster.up(place, { name: 'dmaj', members: [...MEMBERS, SECOND_WITNESS] }),
  traces: async (cluster) => `${await cluster.traces()}\n${await cluster.stack.managerLog()}`,
  down: (cluster) => cluster.down(),
};
