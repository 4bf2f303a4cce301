import type { Schemas } from '#libs/api-client';
import { roleMacOf } from '#libs/net';
import { expect, expectEqual, waitUnlessEqual } from '../../../lab/src/checks/expect.js';
import { CLIENT, MANAGER } from '../support/machines.js';
import { aliasesOf, groupScenario, MAIL, STANDBY, until } from './group.js';

const ADDRESS = aliasesOf(MAIL).ipv4;

/** The client plays the router. */
export const roleVirtualMac = groupScenario(
  {
    name: 'role-virtual-mac',
    about: 'behind a router that ignores gratuitous ARP, a role fails its drill, and passes with a virtual MAC',
    settings: { isPreloaded: true },
  },
  async (group, cluster) => {
    const cli = (line: string): Promise<string> =>
      cluster.run(CLIENT, ...cluster.cliArgv(MANAGER.quorumIp), ...line.split(' '));
    const pinTo = (mac: string): Promise<string> =>
      cluster.run(CLIENT, 'ip', 'neigh', 'replace', ADDRESS, 'lladdr', mac, 'dev', 'eth0');
    const { id } = await group.role(MAIL);
    const readRole = (): Promise<Schemas['WriterRoleView']> => cluster.api.get(`/writer-roles/${id}`);
    const drill = async (): Promise<void> => {
      await group.untilWhole();
      await cluster.api.call('POST', `/writer-roles/${id}/drill`, {});
      await until('the drill to end', async () => waitUnlessEqual((await readRole()).move, null, 'the move'));
      await group.untilAt(MAIL, MAIL);
      await group.untilWhole();
    };
    for (const node of [MAIL, STANDBY]) await cluster.run(node, 'ip', 'route', 'add', 'default', 'via', CLIENT.ipv4);
    await cli('redundancy update --router-check on --wait');
    await pinTo((await cluster.run(MAIL, 'cat', '/sys/class/net/eth0/address')).trim());
    await drill();
    const failed = await readRole();
    expect(
      failed.lastDrill?.failure?.includes(`did not deliver ${ADDRESS} when standby`) === true,
      JSON.stringify(failed),
    );
    expect(!failed.isProtected, 'the role is shown as protected');

    await group.stays('the virtual MAC is turned on', MAIL, async () => {
      await cli('redundancy update --virtual-mac on --wait');
    });
    await pinTo(roleMacOf(ADDRESS));
    await drill();
    const passed = await readRole();
    expectEqual([passed.lastDrill?.failure, passed.unprotectedReasons], [null, []], 'after the second drill');
    await group.moves('the holder is frozen', MAIL, STANDBY, () => cluster.agent(MAIL).signal('SIGSTOP'));
    await group.stays('the former holder continues', MAIL, () => cluster.agent(MAIL).signal('SIGCONT'));

    await cli('redundancy update --virtual-mac off --router-check off --wait');
    await cluster.run(CLIENT, 'ip', 'neigh', 'del', ADDRESS, 'dev', 'eth0');
    for (const node of [MAIL, STANDBY]) await cluster.run(node, 'ip', 'route', 'del', 'default');
  },
);
