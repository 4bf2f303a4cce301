import { expectEqual, sleep, waitUnless, waitUnlessEqual } from '../../../lab/src/checks/expect.js';
import { RESPONDER } from '../support/agent.js';
import type { ScenarioMember } from '../support/machines.js';
import type { Scenario } from '../support/scenario.js';
import { aliasesOf, Group, MAIL, NOBODY, STANDBY, TOLERANCE_SECONDS, until, watch, WEB } from './group.js';
import type { RoleCluster } from './role-cluster.js';

const describeIdentity = (regular: ScenarioMember): string =>
  `--node ${regular.name} --addresses ${Object.values(aliasesOf(regular)).join()} --services ${RESPONDER}`;

/** The cluster handling of Mitel's MX-ONE. Its cluster is a redundancy group here, and its LIM is an identity. */
export const mxOneGuide: Scenario<RoleCluster> = {
  name: 'mx-one-guide',
  about: "MX-ONE's cluster handling: create, add a server, lock for a reboot, fall back, unlock, remove",
  async run(cluster, measure) {
    const cli = async (words: string): Promise<void> => {
      await cluster.runLine(`directorate ${words} --wait`);
    };
    await cli(`redundancy update --outage-tolerance ${TOLERANCE_SECONDS}s`);
    await cli(`redundancy-groups add office --standbys standby --identity mail ${describeIdentity(MAIL)}`);
    const group = await Group.find(cluster, measure);
    await group.untilAt(MAIL, MAIL);
    await group.untilWhole();
    await group.stays('a second server is added', MAIL, () =>
      cli(`redundancy-groups set-identity office web ${describeIdentity(WEB)}`),
    );
    await group.untilAt(WEB, WEB);
    await group.untilWhole();

    await cli('redundancy lock mail --for 30m --reason reboot');
    const { sources } = await watch(cluster, MAIL, async () => {
      await cluster.powerOff(MAIL);
      await sleep(2 * TOLERANCE_SECONDS * 1000);
      expectEqual(await group.servers(MAIL), NOBODY, 'while the locked server is off');
      await cluster.powerOn(MAIL);
      await group.untilAt(MAIL, MAIL);
    });
    expectEqual(sources, [MAIL.ipv4], 'who answered during the reboot');
    measure('a locked server reboots, and the standby leaves its identity alone');
    await cli('redundancy unlock mail');
    await group.untilWhole();

    await group.moves('power cut after the unlock', MAIL, STANDBY, () => cluster.powerOff(MAIL));
    await until('the alarm', async () => {
      const alarms = await cluster.runLine('directorate alarms list --output json');
      waitUnless(alarms.includes('role-on-standby'), alarms);
    });
    await group.stays('the regular returns, with manual fallback', MAIL, async () => {
      await cluster.powerOn(MAIL);
      await group.untilWhole();
    });
    await group.moves('manual fallback', MAIL, MAIL, () => cli('redundancy handover mail mail'));

    await cli('redundancy-groups update office --fallback automatic --stable 1');
    await group.untilWhole();
    await group.moves('locked to the standby', WEB, STANDBY, () =>
      cli('redundancy lock web standby --for 30m --reason test'),
    );
    await group.stays('automatic fallback while locked', WEB, () => group.untilWhole());
    await group.moves('unlocked, with automatic fallback', WEB, WEB, () => cli('redundancy unlock web'));

    await group.stays('the second server is removed', MAIL, () => cli('redundancy-groups remove-identity office web'));
    await until('its alias to be silent', async () => waitUnlessEqual(await group.servers(WEB), NOBODY, 'the client'));
    await cli('redundancy-groups remove office');
    await group.untilRemoved();
    expectEqual(await group.servers(MAIL), NOBODY, 'after the removal of the group');
  },
};
