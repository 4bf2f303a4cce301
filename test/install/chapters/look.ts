import { expect } from '../../../lab/src/checks/expect.js';
import type { Chapter } from '../../../lab/src/install/installation.js';
import { command } from '../manual.js';

const LIST_OPERATIONS = command('directorate operations list');
const SEARCH_JOURNAL = command('journalctl | grep ID');
const SHOW_NODE = command('directorate nodes show NAME');
const DIAGNOSE_NODE = command('directorate commands diagnose NAME --wait');
const START_MAINTENANCE = command('directorate maintenance start NAME');
const DIAGNOSE_MANAGER = command('directorate-manager diagnosis FILE');

const READ_JOURNAL = command('journalctl -u directorate-manager');
const SET_UP = command('directorate cluster setup');

export const look: Chapter = {
  name: 'look',
  about: "the manual's troubleshooting commands show what the manual promises",
  async run({ manager, nodes }) {
    const [, node] = nodes;
    const values = { NAME: node.name };
    await manager.run(READ_JOURNAL());
    await manager.run(`${SET_UP()} --name shop --quorum-ip ${manager.address} --wait`);
    await manager.run(SHOW_NODE(values));
    await manager.run(DIAGNOSE_NODE(values));
    const { items } = JSON.parse(await manager.run(`${LIST_OPERATIONS()} -o json`)) as { items: { id: string }[] };
    const search = SEARCH_JOURNAL({ ID: items[0]?.id ?? '' });
    for (const machine of [manager, node]) {
      expect((await machine.run(search)).includes('command'), `${machine.name} has no trace of the operation`);
    }
    await manager.run(`${START_MAINTENANCE(values)} --wait`);
    await manager.run(`directorate maintenance end ${node.name} --wait`);
    await manager.run(DIAGNOSE_MANAGER({ FILE: 'diagnosis.txt' }));
    const secret = /REDIS_URL=unix:\/\/manager:([0-9a-f]+)@/.exec(
      await manager.run('cat /etc/directorate/manager.env'),
    );
    const diagnosis = await manager.run('cat diagnosis.txt');
    expect(
      secret !== null && !diagnosis.includes(secret[1] ?? ''),
      "the diagnosis has the password of the manager's Redis",
    );
  },
};
