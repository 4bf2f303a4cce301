import { expect, expectEqual } from '../../../lab/src/checks/expect.js';
import type { Chapter } from '../../../lab/src/install/installation.js';
import type { Machine } from '../../../lab/src/install/machine.js';
import { block, command } from '../manual.js';
import { director } from './director.js';
import { service, VIRTUAL_IP } from './service.js';

const [REMOVE_NODE = '', PURGE_AGENT = ''] = block('directorate nodes remove node-1');
const LEAVE = command('directorate-agent leave --now');
const REMOVE_MANAGER = command('apt remove directorate-manager');

/**
 * Finds files that Directorate has left behind. It ignores what an admin has put into root's home, /mnt or /srv, as
 * well as apt's cache and the logs.
 */
const LEFT = `find / -xdev \\( -path /root -o -path /mnt -o -path /srv -o -path /var/cache/apt -o -path /var/log \\) -prune -o -name '*directorate*' -print`;

async function expectNothingLeft(machine: Machine): Promise<void> {
  expectEqual((await machine.run(LEFT)).trim(), '', `left on ${machine.name}`);
  expectEqual(
    await machine.run(`systemctl list-units --all --no-legend 'directorate*'`),
    '',
    `units of ${machine.name}`,
  );
  expectEqual(await machine.run('getent passwd directorate || true'), '', `user on ${machine.name}`);
}

export const remove: Chapter = {
  name: 'remove',
  about: 'a member stays what it is; after its removal, and that of the manager, nothing is left',
  buildsOn: [service, director],
  async run(installation, measure) {
    const { manager, nodes } = installation;
    const [lastNode, member] = nodes;
    const refusal = await member.refused(PURGE_AGENT);
    expect(refusal.includes(`directorate nodes remove ${member.name}`), `apt does not say what to do: ${refusal}`);
    expect(await installation.isReady(VIRTUAL_IP), 'a refused removal took the virtual IP away');
    await manager.run(`${REMOVE_NODE.replace('node-1', member.name)} --wait`);
    await member.run(`${PURGE_AGENT} directorate-runtime`);
    expect(!(await installation.isReady(VIRTUAL_IP)), 'the removed node has the virtual IP still');
    await expectNothingLeft(member);

    await manager.run(REMOVE_MANAGER());
    await manager.run('test -s /etc/directorate/manager.env -a -d /var/lib/directorate/pki');
    await manager.run('apt purge directorate-manager directorate-cli directorate-runtime');
    await expectNothingLeft(manager);
    // The manager is gone, so the node has to leave without asking it.
    await lastNode.run(LEAVE());
    await lastNode.run(`${PURGE_AGENT} directorate-runtime`);
    await expectNothingLeft(lastNode);
    const databases = await manager.run('runuser -u postgres -- psql --list --tuples-only --no-align');
    expect(!databases.includes('directorate'), `the database is left: ${databases}`);
    measure('nothing is left of manager and nodes');
  },
};
