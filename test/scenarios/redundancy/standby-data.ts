import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { RESPONDER } from '../support/agent.js';
import { CLIENT, MANAGER, type ScenarioMember } from '../support/machines.js';
import { expectEqual, waitUnless, waitUnlessEqual } from '../../../lab/src/checks/expect.js';
import { aliasesOf, groupScenario, MAIL, STANDBY, until } from './group.js';

export const standbyData = groupScenario(
  {
    name: 'standby-data',
    about: 'a standby gets the data of an identity, and returns them at the fallback',
    settings: { isPreloaded: true },
  },
  async (group, cluster) => {
    const pathOn = (node: ScenarioMember, ...names: string[]): string => join(cluster.agent(node).dir, ...names);
    const write = (node: ScenarioMember, text: string): Promise<void> => writeFile(pathOn(node, 'spool/inbox'), text);
    const read = (node: ScenarioMember): Promise<string> =>
      readFile(pathOn(node, 'spool/inbox'), 'utf8').catch(() => '');
    const untilHas = (node: ScenarioMember, text: string): Promise<void> =>
      until(`${node.name} to have "${text}"`, async () => waitUnlessEqual(await read(node), text, 'the file'));
    const cli = (...args: string[]): Promise<string> => cluster.run(CLIENT, ...cluster.cliArgv(MANAGER.ipv4), ...args);
    for (const node of [MAIL, STANDBY]) {
      await mkdir(pathOn(node, 'spool'));
      const entry = { name: 'spool', directory: pathOn(node, 'spool'), backupMarker: pathOn(node, 'backup-done') };
      await writeFile(pathOn(node, 'services/spool.json'), JSON.stringify(entry), { mode: 0o644 });
    }
    await write(MAIL, 'first');
    const identity = {
      name: MAIL.name,
      nodeId: cluster.nodeId(MAIL),
      addresses: Object.values(aliasesOf(MAIL)),
      services: [RESPONDER],
    };
    await group.change({ identities: [{ ...identity, directories: ['spool'] }] });
    await untilHas(STANDBY, 'first');

    await write(MAIL, 'backed up');
    await writeFile(pathOn(MAIL, 'backup-done'), '');
    await untilHas(STANDBY, 'backed up');
    await write(MAIL, 'synced');
    await cli('redundancy-groups', 'sync', 'office', MAIL.name);
    expectEqual(await read(STANDBY), 'synced', 'the data after "sync"');
    await group.untilWhole();

    await write(MAIL, 'never copied');
    await group.moves('power cut', MAIL, STANDBY, () => cluster.powerOff(MAIL));
    expectEqual(await read(STANDBY), 'synced', 'the data after the failover');
    await write(STANDBY, 'written on the standby');
    await cluster.powerOn(MAIL);
    await untilHas(MAIL, 'written on the standby');
    await group.untilWhole();
    await write(STANDBY, 'last change');
    await group.moves('fallback', MAIL, MAIL, () => group.handOver(MAIL, MAIL));
    expectEqual(await read(MAIL), 'last change', 'the data after the fallback');
    await untilHas(STANDBY, 'last change');

    await group.untilWhole();
    await write(MAIL, 'before the stop');
    await cluster.agent(MAIL).stop();
    await group.untilAt(MAIL, STANDBY);
    expectEqual(await read(STANDBY), 'before the stop', 'the data after a stop of the agent');
    await cluster.agent(MAIL).start();
    await group.untilWhole();
    await group.handOver(MAIL, MAIL);
    await group.untilWhole();

    await rm(pathOn(MAIL, 'spool/inbox'));
    await writeFile(pathOn(MAIL, 'backup-done'), 'again');
    await until('the alarm', async () => {
      waitUnless(
        JSON.stringify(await cluster.api.get('/alarms')).includes('has become empty'),
        'no alarm names the empty directory',
      );
    });
    expectEqual(await read(STANDBY), 'before the stop', 'the copy of a source that has become empty');
  },
);
