import { SMS_PORTS } from '#libs/contracts';
import { listCommands, replaceExamples } from '../../shared/guides.js';
import { until } from '../redundancy/group.js';
import { SMS } from '../support/covered.js';
import { CLIENT, MANAGER, type ScenarioMember } from '../support/machines.js';
import { expect, expectEqual, type Measure, waitUnlessEqual } from '../../../lab/src/checks/expect.js';
import type { Suite } from '../support/scenario.js';
import { SmsTraffic } from '../support/sms-traffic.js';
import { RoleCluster } from '../redundancy/role-cluster.js';

/** The first gateway runs on the manager's machine, and there is no third node. */
const FIRST: ScenarioMember = {
  name: MANAGER.name,
  ipv4: MANAGER.ipv4,
  ipv6: MANAGER.ipv6,
  roles: ['sms'],
  placement: 'host',
};
const SECOND: ScenarioMember = { ...FIRST, name: 'sms-b', ipv4: '10.86.0.42', ipv6: 'fd86::42' };

const PASSWORD = 'a-secret';
const OZEKI_PORT = 9501;
/** The account and the phone number of the application at each location. */
const NUMBERS = { north: '+447700900001', south: '+447700900002' };
type Application = keyof typeof NUMBERS;

const curl = (cluster: RoleCluster, ...args: string[]): Promise<string> =>
  cluster.run(CLIENT, 'curl', '-sSf', '--noproxy', '*', '-m', '10', ...args);

async function untilInbox(
  cluster: RoleCluster,
  account: Application,
  gateway: ScenarioMember,
  texts: readonly string[],
): Promise<void> {
  await until(`the replies to ${account}`, async () => {
    const inbox = await curl(cluster, '-u', `${account}:${PASSWORD}`, `http://${gateway.ipv4}:${SMS_PORTS.http}/inbox`);
    const { messages } = JSON.parse(inbox) as { messages: { text: string }[] };
    waitUnlessEqual<readonly string[]>(
      messages.map(({ text }) => text),
      texts,
      'the inbox',
    );
  });
}

async function sendByOzeki(
  cluster: RoleCluster,
  account: Application,
  gateway: ScenarioMember,
  text: string,
): Promise<void> {
  const query = new URLSearchParams({
    action: 'sendmessage',
    username: account,
    password: PASSWORD,
    recipient: '+447700900124',
    messagedata: text,
  });
  await until(`${gateway.name} to accept a message`, async () => {
    const answer = await curl(cluster, `http://${gateway.ipv4}:${OZEKI_PORT}/api?${query.toString()}`);
    expect(answer.includes('<statuscode>0</statuscode>'), `sendmessage answered ${answer}`);
  });
}

/** Ozeki's live cluster "Setup 2": both locations serve their own applications, and only one binds to the provider. */
async function run(cluster: RoleCluster, measure: Measure): Promise<void> {
  const { stack } = cluster;
  const traffic = new SmsTraffic(cluster.machine(CLIENT), cluster.api);
  await traffic.start([cluster.nodeId(FIRST)]);
  const examples = { 'sms-1': FIRST.name, 'sms-2': SECOND.name };
  for (const { section, command } of listCommands('sms.md')) {
    if (section === 'Two locations') await cluster.runLine(`${replaceExamples(command, examples)} --wait`);
  }
  traffic.bindsAlone = true;
  for (const [name, number] of Object.entries(NUMBERS)) {
    await cluster.runLine(
      `echo ${PASSWORD} | directorate sms accounts add ${name} --senders ${number} --apis ozeki --http-port ${OZEKI_PORT} --wait`,
    );
  }
  await traffic.untilBoundBy(FIRST);
  await sendByOzeki(cluster, 'north', FIRST, 'Reply to the north');
  await sendByOzeki(cluster, 'south', SECOND, 'Reply to the south');
  await untilInbox(cluster, 'north', FIRST, ['to the north']);
  await untilInbox(cluster, 'south', SECOND, ['to the south']);
  await traffic.untilBoundBy(FIRST);
  traffic.expectOneBind();
  measure('each location sends and gets its replies, through the one bind of the first');

  const sendThrough = async (
    survivor: ScenarioMember,
    what: string,
    fail: () => Promise<unknown>,
    repair: () => Promise<unknown>,
  ): Promise<void> => {
    await traffic.untilMerged();
    const { refused, text } = await traffic.during(survivor.ipv4, async (untilMoreArrive) => {
      await fail();
      await untilMoreArrive();
      await repair();
      await traffic.untilMerged();
    });
    measure(`${what}, sending through ${survivor.name}: ${text}`);
    expectEqual(refused, 0, 'refused messages');
  };

  for (const side of [FIRST, SECOND]) {
    await sendThrough(
      side,
      'the link between the locations is cut',
      () => cluster.separate(FIRST, SECOND),
      () => cluster.run(FIRST, 'nft', 'delete table inet apart'),
    );
  }
  await cluster.runLine(`
    directorate sms groups add ops --member +447700900998 --wait
    directorate sms monitors add branch --host ${SECOND.ipv4} --group ops --wait`);
  await sendThrough(
    FIRST,
    'the second location is lost',
    async () => {
      await cluster.powerOff(SECOND);
      await sendByOzeki(cluster, 'south', FIRST, 'Reply without the south');
      await untilInbox(cluster, 'south', FIRST, ['to the south', 'without the south']);
      await traffic.untilTextArrives('DOWN branch');
    },
    () => cluster.powerOn(SECOND),
  );

  await traffic.untilTextArrives('UP branch');
  await cluster.runLine('directorate alarms notification update --phones +447700900999 --enable --wait');
  const loseManager = async (): Promise<void> => {
    await cluster.cut(FIRST);
    await stack.kill();
    await cluster.powerOff(FIRST);
    await traffic.untilBoundBy(SECOND);
    await sendByOzeki(cluster, 'north', SECOND, 'Reply without the north');
    await traffic.untilTextArrives('Reply without the north');
    await traffic.untilTextArrives('no response from any manager');
    measure('the second gateway has sent the alarm that no manager is running');
  };
  await sendThrough(SECOND, "the manager's location is lost", loseManager, async () => {
    await cluster.powerOn(FIRST);
    await stack.start();
  });
  await traffic.untilBoundBy(FIRST);
  await untilInbox(cluster, 'north', FIRST, ['to the north', 'without the north']);
  measure('the first location binds again, and has the reply that arrived while it was lost');
}

export const smsLocations: Suite<RoleCluster> = {
  name: 'sms-locations',
  file: 'test/scenarios/sms/ozeki-guide.ts',
  covers: SMS,
  scenarios: [
    {
      name: 'ozeki-guide',
      about:
        "Ozeki's live cluster: two locations share one bind, and each serves both applications when the other is lost",
      run,
    },
  ],
  up: (place) => RoleCluster.up(place, { name: 'locations', members: [FIRST, SECOND] }),
  traces: async (cluster) =>
    `${JSON.stringify(await cluster.api.get('/sms/status').catch(String))}\n${await cluster.traces()}`,
  down: (cluster) => cluster.down(),
};
