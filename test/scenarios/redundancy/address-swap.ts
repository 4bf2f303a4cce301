import { RESPONDER, RESPONDER_PORT } from '../support/agent.js';
import { CLIENT, MANAGER, type ScenarioMember } from '../support/machines.js';
import { expect, expectEqual, waitUnlessEqual } from '../../../lab/src/checks/expect.js';
import type { Scenario } from '../support/scenario.js';
import { MAIL, STANDBY, TOLERANCE_SECONDS, until, WEB } from './group.js';
import type { RoleCluster } from './role-cluster.js';

const [NEW_ADDRESS, BLOCKED_ADDRESS, NEW_WEB_ADDRESS] = ['10.86.0.131', '10.86.0.141', '10.86.0.132'];
const FIREWALL = `table inet strict { chain input { type filter hook input priority 0; ip saddr ${BLOCKED_ADDRESS} drop; }; }`;
const ADD = `redundancy-groups add office --identity mail --node ${MAIL.name} --standbys ${STANDBY.name}`;

const runCli = (cluster: RoleCluster, words: string): Promise<string> =>
  cluster.run(CLIENT, ...cluster.cliArgv(MANAGER.quorumIp), ...words.split(' '));

const addGroup = (cluster: RoleCluster, newAddress: string, more = ''): Promise<string> =>
  runCli(cluster, `${ADD} --services ${RESPONDER} --new-node-address ${newAddress} --addresses ${MAIL.ipv4}${more}`);

async function untilMailHasOnly(cluster: RoleCluster, address: string): Promise<void> {
  await until(`${MAIL.name} to have only ${address}`, async () => {
    const listed = await cluster.run(MAIL, 'ip', '-4', '-br', 'addr', 'show', 'eth0');
    waitUnlessEqual(listed.match(/10\.86\.0\.\d+/g), [address], 'the addresses');
    const view = await cluster.api.get(`/nodes/${cluster.nodeId(MAIL)}/network`);
    waitUnlessEqual([view['pending'], view['obstacle']], [null, null], 'the pending change and the obstacle');
  });
}

async function untilAnswered(cluster: RoleCluster, address: string, { name }: ScenarioMember): Promise<void> {
  const curl = ['curl', '-s', '--noproxy', '*', '-m', '2', `http://${address}:${RESPONDER_PORT}/`];
  await until(`${name} to answer at ${address}`, async () =>
    waitUnlessEqual((await cluster.machine(CLIENT).exec(curl)).stdout.trim(), name, 'the answer'),
  );
}

async function expectRefused(cluster: RoleCluster, attempt: Promise<string>, reason: string): Promise<void> {
  const output = await attempt.then(() => 'The command succeeded.', String);
  expect(output.includes(reason), `The refusal does not say "${reason}": ${output}`);
  await untilMailHasOnly(cluster, MAIL.ipv4);
  expectEqual((await cluster.api.get<{ items: unknown[] }>('/redundancy-groups')).items, [], 'the groups');
}

export const addressSwap: Scenario<RoleCluster> = {
  name: 'address-swap',
  about: "a server's own address becomes its alias in one command, which rolls back if it cuts the server off",
  spoilsCluster: true,
  async run(cluster, measure) {
    await runCli(cluster, `redundancy update --outage-tolerance ${TOLERANCE_SECONDS}s`);
    await untilMailHasOnly(cluster, MAIL.ipv4);
    await expectRefused(cluster, addGroup(cluster, CLIENT.ipv4), 'Another host');
    await expectRefused(cluster, addGroup(cluster, NEW_ADDRESS, ' --services unknown'), 'has no service unknown');
    // This conflict is found only after the swap, which must then be reversed.
    await expectRefused(cluster, addGroup(cluster, NEW_ADDRESS, `,${CLIENT.ipv4}`), `already uses ${CLIENT.ipv4}`);
    // The node would otherwise reach the manager on its second network.
    await cluster.cut(MAIL, ['heartbeat']);
    await cluster.run(MANAGER, 'nft', FIREWALL);
    await expectRefused(cluster, addGroup(cluster, BLOCKED_ADDRESS), `returns to ${MAIL.ipv4}`);
    await cluster.reconnect(MAIL);
    measure('after four failed attempts, the server has its address');

    const startedAt = performance.now();
    await addGroup(cluster, NEW_ADDRESS);
    await untilAnswered(cluster, MAIL.ipv4, MAIL);
    measure(
      `the identity answers at the old address ${Math.round(performance.now() - startedAt)} ms after the command`,
    );
    const web = `--node ${WEB.name} --services ${RESPONDER} --addresses ${WEB.ipv4} --new-node-address ${NEW_WEB_ADDRESS}`;
    await runCli(cluster, `redundancy-groups set-identity office web ${web}`);
    await untilAnswered(cluster, WEB.ipv4, WEB);

    await cluster.powerOff(MAIL);
    await untilAnswered(cluster, MAIL.ipv4, STANDBY);
    // The operating system still configures the old address at boot.
    await cluster.powerOn(MAIL);
    await untilMailHasOnly(cluster, NEW_ADDRESS);
    await untilAnswered(cluster, MAIL.ipv4, STANDBY);
    measure('the standby took the address over, and keeps it after the server has booted');
  },
};
