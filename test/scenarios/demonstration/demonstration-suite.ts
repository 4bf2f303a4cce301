import { VISITS } from '../../../lab/src/demo/client.js';
import { PATIENCE_MS } from '../../shared/clients/browser.js';
import { eventually, expect, waitUnless } from '../../../lab/src/checks/expect.js';
import type { Scenario, Suite } from '../support/scenario.js';
import { Demonstration } from './demonstration.js';
import { Tour } from './tour.js';

const VISITED = /30 requests to \S+ node-1 \d+ · node-2 \d+ · node-3 \d+\n/;
const READY = /is ready: \S+ \(after (\d+ s)\)/;
const HEADLINE = 'Grüße <b>$(id)</b> <?php';

const plain: Scenario<Demonstration> = {
  name: 'start',
  about: 'npm start after one that was cut off: SMS, a node killed and brought back in the guide, and a later start',
  async run(demonstration, measure) {
    await demonstration.start();
    await demonstration.says(/is a member/);
    await demonstration.end('SIGKILL');
    await demonstration.start();
    await demonstration.says(VISITED);
    await demonstration.says(/30 SMS to \S+ node-1 10 · node-2 10 · node-3 10\n/);
    await Tour.take(demonstration, async (tour) => {
      const untilShared = (shares: string): Promise<unknown> =>
        eventually(shares, PATIENCE_MS, async () => (await tour.press('Send 30 SMS')).endsWith(shares), 2000);
      await tour.press('Kill node-1');
      await tour.counterGoesOn(20);
      await untilShared('node-2 15 · node-3 15');
      measure(`node-1 killed: ${await tour.counter()}`);
      await tour.look('plain');
      await tour.press('Bring back node-1');
      await untilShared('node-1 10 · node-2 10 · node-3 10');
    });
    await demonstration.finish('SIGINT');
    await demonstration.start('--once', '--sms');
    await demonstration.says(VISITED);
    measure(`a later start is ready after ${await demonstration.says(READY)}`);
    await demonstration.finish();
  },
};

const pairs: Scenario<Demonstration> = {
  name: 'start-pairs',
  about: 'npm start -- --pairs: counter and panel outlive the active director and manager; a start after SIGKILL',
  async run(demonstration, measure) {
    await demonstration.start('--pairs');
    await demonstration.says(VISITED);
    await Tour.take(demonstration, async (tour) => {
      const dead: string[] = [];
      for (const pair of ['director', 'manager']) {
        const [name = ''] = (await tour.press(`Kill the active ${pair}`)).split(' ');
        dead.push(name);
        await tour.counterGoesOn(20);
        await tour.sees(`${pair}-${name.endsWith('1') ? 2 : 1}`, /^active$/);
        measure(`${name} killed, the other one is active: ${await tour.counter()}`);
      }
      await tour.panel.goto('/panel/redundancy/manager-pair');
      await tour.panel.getByText('manager-2').first().waitFor();
      await tour.look('pairs');
      for (const name of dead) await tour.press(`Bring back ${name}`);
      for (const name of dead) await tour.sees(name, /^ready to take over$/);
      await tour.counterGoesOn(20);
      measure(`both are back: ${await tour.counter()}`);
    });
    await demonstration.end('SIGKILL');
    await demonstration.start('--pairs', '--once');
    await demonstration.says(/the password that was chosen/);
    measure(`a later start is ready after ${await demonstration.says(READY)}`);
    await demonstration.finish();
  },
};

const sites: Scenario<Demonstration> = {
  name: 'start-sites',
  about:
    'npm start -- --sites: WordPress keeps its comments when the database writer dies, and in a start after SIGKILL',
  async run(demonstration, measure) {
    await demonstration.start('--sites');
    await demonstration.says(VISITED);
    await Tour.take(demonstration, async (tour) => {
      const [writer = ''] = (await tour.press('Kill the database writer')).split(' ');
      await tour.counterGoesOn(10);
      measure(`${writer} killed: ${await tour.counter()}`);
      const confirmed = VISITS + Number(await tour.guide.innerText('#answered'));
      await tour.panel.goto((await tour.guide.getByRole('link', { name: 'first post' }).getAttribute('href')) ?? '');
      const title = await tour.panel.locator('#comments').innerText();
      expect(Number.parseInt(title, 10) > confirmed, `${confirmed} comments were confirmed, but the post has ${title}`);
      await tour.look('wordpress');
      await tour.press(`Bring back ${writer}`);
    });
    await demonstration.end('SIGKILL');
    await demonstration.start('--sites', '--once');
    await demonstration.says(VISITED);
    measure(`a later start is ready after ${await demonstration.says(READY)}`);
    await demonstration.finish();
  },
};

const nfs: Scenario<Demonstration> = {
  name: 'start-nfs',
  about: 'npm start -- --nfs: a file that is written once comes from every node, also in a start after SIGKILL',
  async run(demonstration, measure) {
    await demonstration.start('--nfs');
    await demonstration.says(VISITED);
    await Tour.take(demonstration, async (tour) => {
      await tour.guide.getByLabel('Headline').fill(HEADLINE);
      await tour.press('Write the file');
      for (const name of ['node-1', 'node-2', 'node-3']) await tour.sees(name, HEADLINE);
      await tour.look('sites');
    });
    await demonstration.end('SIGKILL');
    await demonstration.start('--nfs');
    await demonstration.says(VISITED);
    measure(`a later start is ready after ${await demonstration.says(READY)}`);
    const guide = await demonstration.says(/(http:\S+\/guide\/\w+\/)\n/);
    await eventually('the headline of the first start', PATIENCE_MS, async () => {
      const state = await (await fetch(`${guide}state`)).text();
      waitUnless(state.includes(HEADLINE), state);
      return true;
    });
    await demonstration.finish('SIGINT');
  },
};

export const demonstrations: Suite<Demonstration> = {
  name: 'demo',
  file: 'test/scenarios/demonstration/demonstration-suite.ts',
  covers: ['lab/src', 'libs/testing/src/embedded', 'scripts/lib', 'scripts/start.mjs'],
  scenarios: [plain, pairs, sites, nfs],
  async up(place) {
    const demonstration = new Demonstration(place);
    await demonstration.clear();
    return demonstration;
  },
  traces: ({ stateDir }) => Promise.resolve(`the logs are in ${stateDir}`),
  async down(demonstration) {
    await demonstration.end('SIGINT');
  },
};
