import type { ScenarioCluster } from '../../../../test/scenarios/support/cluster.js';
import { member, virtualIp } from '../../../../test/scenarios/support/machines.js';
import { eventually, expectEqual } from '../../../../lab/src/checks/expect.js';
import { countNames } from '../../../../test/scenarios/support/traffic.js';
import type { Person } from './person.js';

const FIRST = member('node-1', 31, 'app-server', 'host');
export const NODES = [FIRST, member('node-2', 32, 'app-server', 'host'), member('node-3', 33, 'app-server', 'host')];
export const PORT = 80;
const ADDRESS = virtualIp('ipv4', 90);
const LIMIT_MS = 60_000;
const ALL_UP = 'All 3 real servers answer.';
const OWN_PASSWORD = 'their own password';
const KEEPALIVED_CONF = `virtual_server 10.86.0.200 80 {
  lb_algo rr
  lb_kind DR
  protocol TCP
  real_server ${FIRST.ipv4} 80 {
    weight 1
  }
}`;

/** The state that all jobs share. */
export interface Desk {
  readonly cluster: ScenarioCluster;
  oneTimePassword: string;
}

/** An admin's task. It ends when its result is on the screen. */
export interface Job {
  readonly name: string;
  /** Preparation for the job. Its duration is not measured. */
  readonly before?: (person: Person, desk: Desk) => Promise<unknown>;
  readonly work: (person: Person, desk: Desk) => Promise<unknown>;
}

const untilKernel = ({ cluster }: Desk, words: string): Promise<number> =>
  cluster.untilTable(words, LIMIT_MS, (table) => table.includes(words));
const setLink = ({ cluster }: Desk, state: 'up' | 'down'): Promise<unknown> =>
  cluster.lab.machine(FIRST.name).exec(['ip', 'link', 'set', 'eth0', state]);

async function toLogIn({ page }: Person): Promise<void> {
  await page.context().clearCookies();
  await page.goto('/');
  await page.getByLabel('User name').waitFor();
}

async function logIn(person: Person, name: string, password: string): Promise<void> {
  await person.type(person.page.getByLabel('User name'), name, 'Tab');
  await person.type(person.page.getByLabel(/^Password/), password);
}

async function toService(person: Person): Promise<void> {
  await person.link('Load balancing');
  await person.link('http');
  await person.isAt('http');
  await person.sees(ALL_UP);
}

export const LOG_IN: Job = {
  name: 'Log in, and see how the cluster is',
  before: toLogIn,
  work: async (person, { cluster }) => {
    await logIn(person, 'admin', cluster.adminPassword);
    await person.sees('Needs attention');
  },
};

export const ADD_ADDRESS: Job = {
  name: 'Add a virtual IP',
  work: async (person) => {
    await person.link('Addresses');
    await person.button('Add address');
    await person.type(person.page.getByRole('dialog').getByRole('textbox', { name: 'Address' }), `${ADDRESS}/24`);
    await person.page.getByRole('row', { name: ADDRESS }).waitFor();
  },
};

export const ADD_SERVICE: Job = {
  name: 'Add an HTTP service on three nodes',
  before: (person) => person.link('Load balancing'),
  work: async (person) => {
    const { page } = person;
    await person.button('Add service');
    await person.click(page.getByText('HTTP', { exact: true }));
    for (const { name } of NODES)
      await person.click(page.locator('.pf-v6-c-switch', { has: page.getByLabel(`Use ${name}`) }));
    await person.button('Create');
    await person.sees(ALL_UP);
  },
};

export const DELETE_SERVICE: Job = {
  name: 'Delete a service',
  before: async (person, desk) => {
    await setLink(desk, 'up');
    await toService(person);
  },
  work: async (person, { cluster }) => {
    await person.button('Delete');
    await person.click(person.page.getByLabel('Delete now'));
    await person.type(person.page.getByLabel('Type http to confirm'), 'http');
    await person.isAt('Load balancing');
    await cluster.untilTable('the service to be gone', LIMIT_MS, (table) => !table.includes(ADDRESS));
  },
};

/**
 * Jobs that need the service. Client traffic starts late in the list, because a drain would wait for those connections
 * to expire in the kernel.
 */
export const SERVICE_JOBS: readonly Job[] = [
  {
    name: 'Put a node into maintenance and back',
    work: async (person, desk) => {
      await person.link('Nodes');
      await person.link(FIRST.name);
      await person.button('Maintenance…');
      await person.confirm('Start maintenance');
      await person.sees('Safe to reboot now.');
      await person.button('End now');
      await untilKernel(desk, `${FIRST.ipv4}:${PORT} -g -w 1`);
    },
  },
  {
    name: 'Drain a server and bring it back',
    before: toService,
    work: async (person, desk) => {
      await person.button(`Actions for ${FIRST.ipv4}:${PORT}`);
      await person.click(person.page.getByRole('menuitem', { name: 'Drain…' }));
      await person.confirm('Start drain');
      await person.sees('1 of 1 empty');
      await person.button('Return to service');
      await untilKernel(desk, `${FIRST.ipv4}:${PORT} -g -w 1`);
    },
  },
  {
    name: 'Change the scheduler and undo it',
    before: async (person) => {
      await person.page.reload();
      await person.sees(ALL_UP);
    },
    work: async (person, desk) => {
      const { page } = person;
      await person.button('Edit');
      await person.click(page.getByRole('tab', { name: 'Scheduler' }));
      await person.click(page.locator('#policy-rr'));
      await person.confirm('Save');
      await untilKernel(desk, '-s rr');
      await person.button('Undo');
      await person.confirm('Undo');
      await untilKernel(desk, '-s wlc');
    },
  },
  {
    name: 'See how 200 requests were shared',
    work: async (person, { cluster }) => {
      const { counts } = await countNames(cluster, ADDRESS, PORT, 200, 4);
      expectEqual(Object.keys(counts).length, NODES.length, 'nodes that answered');
      await person.click(person.page.getByRole('tab', { name: 'Traffic' }));
      await eventually('all requests to be shown', LIMIT_MS, async () => {
        const shares = await person.page.getByText(/^\d+ \(\d+ %\)$/).allInnerTexts();
        return shares.reduce((sum, share) => sum + Number.parseInt(share, 10), 0) >= 200;
      });
    },
  },
  {
    name: 'See why a server is down, from its death',
    before: async (person, desk) => {
      await person.link('Dashboard');
      await setLink(desk, 'down');
    },
    work: ({ page }) =>
      page
        .locator('.attention')
        .getByText(/no answer|no route|has not reported|silent/i)
        .first()
        .waitFor(),
  },
];

export const OTHER_JOBS: readonly Job[] = [
  {
    name: 'Add the HTTP service by keys alone',
    work: async (person) => {
      await person.keyboard.press(/^Add service/, 'Enter');
      await person.isAt('Add service');
      await person.page.getByLabel(`Use ${FIRST.name}`).waitFor({ state: 'attached' });
      await person.keyboard.choose(/^(HTTP|Custom port)$/, /^HTTP$/);
      for (const { name } of NODES) await person.keyboard.press(new RegExp(`^Use ${name}`), 'Space');
      await person.keyboard.press(/^Create$/, 'Enter');
      await person.sees(ALL_UP);
    },
  },
  {
    name: 'Read a keepalived.conf',
    work: async (person) => {
      await person.link('Imports');
      await person.button('Import a configuration');
      await person.paste(person.page.getByRole('dialog').getByLabel('Text'), KEEPALIVED_CONF);
      await person.confirm('Import');
      await person.sees('ipvsadm -A -t 10.86.0.200:80');
    },
  },
  {
    name: 'Add a user',
    work: async (person, desk) => {
      await person.link('Users');
      await person.button('Add a user');
      await person.type(person.page.getByLabel('User name'), 'on-call');
      desk.oneTimePassword = await person.page
        .getByRole('textbox', { name: 'One-time password', exact: true })
        .inputValue();
      await person.button('I have saved it');
    },
  },
  {
    name: 'Log in for the first time',
    before: toLogIn,
    work: async (person, { oneTimePassword }) => {
      await logIn(person, 'on-call', oneTimePassword);
      await person.type(person.page.getByLabel(/^New password, at least/), OWN_PASSWORD, 'Tab');
      await person.type(person.page.getByLabel('New password again'), OWN_PASSWORD);
      await person.isAt('Dashboard');
    },
  },
];
