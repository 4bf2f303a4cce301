import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { BOARD_USER } from '../../shared/servers/redfish-board.js';
import { TOLERATE_SLOW_NODES, type Tour } from '../fixture.js';
import type { Hosts } from '../hosts.js';
import { OUTSIDE, startServer } from '../outside.js';

/** Gives both nodes of the identity `mail` a directory, and lists it in their catalogues. */
async function addSpools(hosts: Hosts): Promise<void> {
  for (const name of ['mail-1', 'spare-1']) {
    const { dir } = hosts.cluster.agent({ name });
    const directory = join(dir, 'spool');
    await mkdir(directory);
    await writeFile(join(dir, 'services/spool.json'), JSON.stringify({ name: 'mail-spool', directory }), {
      mode: 0o644,
    });
  }
}

export const FAILOVER: Tour = {
  name: 'failover',
  network: '192.0.2',
  hosts: {
    'mail-1': ['director', 'standby'],
    'pbx-1': ['director', 'standby'],
    'spare-1': ['standby'],
    'sms-1': ['sms'],
    'sms-2': ['sms'],
  },
  bundledAgents: ['spare-1', 'sms-1', 'sms-2'],
  pages: [
    {
      page: 'redundancy.md',
      sections: ['During an incident', 'Director failover', 'How connections survive'],
      before: 'directorate addresses add 192.0.2.80; directorate services add shop tcp/192.0.2.80:80',
    },
    {
      page: 'redundancy-groups.md',
      before: TOLERATE_SLOW_NODES,
      steps: {
        'directorate redundancy-groups set-identity office mail --directories': { before: addSpools },
        'directorate redundancy-groups sync': { isRepeated: true, shows: /spare-1 +current/ },
      },
    },
    { page: 'redundancy.md', sections: ['Outage tolerance'] },
    { page: 'sms.md', sections: ['Pairs'] },
  ],
};

/** Powers `mail-1` off once it has the casting vote, so that `spare-1` cannot continue without a confirmation. */
async function loseHolder(hosts: Hosts): Promise<void> {
  await hosts.waitFor(`directorate redundancy status 2>&1 | grep 'If mail-1 dies, all roles stop'`);
  await hosts.powerOff('mail-1');
}

export const TWO_NODES: Tour = {
  name: 'two-nodes',
  network: '192.0.2',
  hosts: { 'mail-1': ['standby'], 'spare-1': ['standby'] },
  bundledAgents: ['mail-1', 'spare-1'],
  pages: [
    {
      page: 'two-servers.md',
      before: `directorate redundancy-groups add office --identity mail --node mail-1 \\
        --addresses 192.0.2.25 --services postfix --standbys spare-1`,
      steps: {
        'directorate redundancy vote-alone': {
          before: loseHolder,
          isRepeated: true,
        },
        'directorate-agent vote-alone': {
          on: 'spare-1',
          before: async (hosts) => {
            await hosts.waitFor(`directorate redundancy roles | grep -E '^mail +active +spare-1 '`);
            await hosts.powerOn('mail-1');
            await hosts.waitFor('directorate redundancy handover mail mail-1 --wait');
            await loseHolder(hosts);
          },
          isRepeated: true,
          shows: /votes alone/,
        },
        'directorate redundancy set-fence': {
          before: async (hosts) => {
            await hosts.powerOn('mail-1');
            await hosts.mustRun(OUTSIDE, startServer(443, `node '${process.cwd()}/dist/test/manual/board.js'`));
          },
          stdin: `${BOARD_USER.password}\n`,
        },
        'directorate redundancy test-fence': { isRepeated: true },
      },
    },
  ],
};
