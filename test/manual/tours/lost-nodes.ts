import { PASSWORD, TOLERATE_SLOW_NODES, type Tour } from '../fixture.js';
import type { Hosts } from '../hosts.js';

const STORE = '/srv/exported-stores/main';

const isUp = (service: string, node: string): string =>
  `directorate databases services list | grep -E '^${service} +up .*${node}'`;
/** Runs SQL on an app server, as the site does. */
const query = (sql: string): string =>
  `id=$(directorate databases services show main -o json | grep -m 1 -oE '[0-9A-Z]{26}')
  mariadb -N -S /run/directorate-db/$id/mysqld.sock -u shop -p${PASSWORD} shop -e "${sql}"`;
const HAS_ROW = `${query('SELECT item FROM orders')} | grep tea`;
/** Leaves the site's directory as it is on a new disk: newly created, and with no mark of an earlier recovery. */
const LOSE_FILES = `cd ${STORE}; owner=$(stat -c %u:%g shop)
  rm -r shop .recovered/shop; mkdir -p shop/html; chown -R $owner shop`;

/** The service `other` survives on `node-3`, so the arbiter lives on with its record of the lost pair. */
async function setUp(hosts: Hosts): Promise<void> {
  const commands = [
    TOLERATE_SLOW_NODES,
    'directorate addresses add 192.0.2.80 --wait',
    'directorate stores add main --node node-1 --size 1G --wait',
    'directorate databases services add main --node node-1 --standby node-2 --address 192.0.2.60',
    'directorate sites add shop.example --wait',
    'directorate databases add shop shop',
    'directorate databases users add shop shop --databases shop --password',
    'directorate databases services add other --node node-3 --address 192.0.2.62 --port 7410',
    'directorate mail services add main --host-name mail.hosting.example --address 192.0.2.25 --store main',
    `echo 'The shop' >${STORE}/shop/html/index.html`,
  ];
  for (const command of commands) await hosts.mustRun(hosts.manager, command, { stdin: `${PASSWORD}\n`.repeat(2) });
  await hosts.waitFor(`${isUp('main', 'node-2')}; ${isUp('other', 'node-3')}`);
  await hosts.waitFor(query(`CREATE TABLE orders AS SELECT 'tea' AS item`), 'node-4');
  await hosts.waitFor(`directorate mail services list | grep -E '^main .* up\\b'`);
  await hosts.mustRun(hosts.manager, 'mkdir /srv/backups; directorate backups enable /srv/backups');
  await hosts.waitFor('directorate backups run --no-manager --wait');
  for (const name of ['node-1', 'node-2']) await hosts.powerOff(name);
  await hosts.mustRun(hosts.manager, `rm -r ${STORE}/*`);
}

async function checkRecovered(hosts: Hosts): Promise<void> {
  await hosts.waitFor(HAS_ROW, 'node-4');
  await hosts.waitFor(`curl -sS -H 'Host: shop.example' http://${hosts.addressOf('node-4')}/ | grep 'The shop'`);
  await hosts.waitFor('directorate backups run --no-manager --wait');
}

/** Erases the data of both remaining voters, and waits for a writer in a higher epoch. */
async function loseAllVotes(hosts: Hosts): Promise<void> {
  const newestEpoch = `directorate redundancy history -o json | grep -oP '"epoch": ?\\K\\d+' | sort -n | tail -1`;
  const epoch = await hosts.mustRun(hosts.manager, newestEpoch);
  await hosts.mustRun(hosts.manager, 'directorate databases services update main --without-standby --wait');
  const erase = `data="$DIRECTORATE_AGENT_DIR/arbiter/data"
    pids=$(fuser "$data/member/snap/db"); rm -r "$data"; kill -KILL $pids`;
  await Promise.all(['node-3', 'node-4'].map((name) => hosts.mustRun(name, erase)));
  await hosts.waitFor(`test "$(${newestEpoch})" -gt $((${epoch} + 100000))`);
  await hosts.waitFor(`${isUp('main', 'node-4')}; ${isUp('other', 'node-3')}`);
  await hosts.waitFor(HAS_ROW, 'node-4');
}

/** Loses a store, both nodes of a database pair, the only mail node and the majority of the voters at once. */
export const LOST_NODES: Tour = {
  name: 'lost-nodes',
  network: '192.0.2',
  hosts: {
    'node-1': ['storage', 'app-server', 'mail'],
    'node-2': ['storage'],
    'node-3': ['director', 'witness'],
    'node-4': ['app-server'],
  },
  pages: [
    {
      page: 'disaster-recovery.md',
      sections: ['Recover the voters', 'Recover stores, databases and mail', 'After a lost disk'],
      before: setUp,
      steps: {
        'directorate-agent vote-alone': { on: 'node-3', isRepeated: true },
        'directorate nodes recover node-4 --dry-run': { shows: /New roles of node-4: storage, mail/ },
        'directorate nodes recover node-4 --wait': { shows: /node-4 serves mail/ },
        'directorate databases services update': { before: checkRecovered },
        'directorate nodes recover node-4 --stores': {
          before: async (hosts) => {
            await hosts.waitFor(isUp('main', 'node-3'));
            await loseAllVotes(hosts);
            await hosts.mustRun('node-4', `${LOSE_FILES}; ${query('DROP TABLE orders')}`);
          },
          shows: /^(?=[^]*Directories restored: 1 of 2)[^]*Databases restored: 1 of 1/,
        },
      },
    },
  ],
};
