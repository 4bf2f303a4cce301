import { takePicture } from '../../../../test/shared/clients/browser.js';
import { ClientBrowser } from '../../../../test/scenarios/support/client-browser.js';
import { ScenarioCluster } from '../../../../test/scenarios/support/cluster.js';
import { DIRECTOR } from '../../../../test/scenarios/support/machines.js';
import { againstBar, type Bench, type BenchPlace, type Comparison } from '../../bench.js';
import {
  ADD_ADDRESS,
  ADD_SERVICE,
  DELETE_SERVICE,
  type Desk,
  type Job,
  LOG_IN,
  NODES,
  OTHER_JOBS,
  PORT,
  SERVICE_JOBS,
} from './jobs.js';
import { Person } from './person.js';

/** Adding a service has a target time, so it is measured three times. */
const COURSE = [
  LOG_IN,
  ADD_ADDRESS,
  ADD_SERVICE,
  DELETE_SERVICE,
  ADD_SERVICE,
  DELETE_SERVICE,
  ADD_SERVICE,
  ...SERVICE_JOBS,
  DELETE_SERVICE,
  ...OTHER_JOBS,
];

type Effort = Readonly<Record<'clicks' | 'keys' | 'seconds', number>>;

async function measure(job: Job, { page }: ClientBrowser, desk: Desk): Promise<Effort> {
  await job.before?.(new Person(page), desk);
  const person = new Person(page);
  const beganMs = performance.now();
  await job.work(person, desk);
  const seconds = (performance.now() - beganMs) / 1000;
  await takePicture(page, job.name);
  return { clicks: person.clicks, keys: person.keys, seconds };
}

async function runCourse(cluster: ScenarioCluster, say: BenchPlace['say']): Promise<Comparison[]> {
  for (const { name } of NODES) {
    await cluster.lab.machine(name).spawn([process.execPath, cluster.program('responder'), name, String(PORT)]);
  }
  const browser = await ClientBrowser.open(cluster);
  const desk = { cluster, oneTimePassword: '' };
  const added: Effort[] = [];
  const walk = async (): Promise<void> => {
    for (const job of COURSE) {
      const effort = await measure(job, browser, desk);
      say(`${job.name}: ${effort.clicks} clicks, ${effort.keys} keys, ${effort.seconds.toFixed(1)} s`);
      if (job === ADD_SERVICE) added.push(effort);
    }
  };
  await browser.tells(walk).finally(() => browser.close());
  return [
    againstBar(
      { name: 'panel-jobs-clicks', unit: 'clicks', ours: added.map(({ clicks }) => clicks) },
      6,
      'an HTTP service on three nodes',
    ),
    againstBar(
      { name: 'panel-jobs-time', unit: 's', ours: added.map(({ seconds }) => seconds) },
      15,
      'until it is shown as up',
    ),
  ];
}

async function run(place: BenchPlace): Promise<readonly Comparison[]> {
  const cluster = await ScenarioCluster.up({ ...place, only: { name: 'djob', members: [DIRECTOR, ...NODES] } });
  return runCourse(cluster, place.say).finally(() => cluster.down());
}

export const panelJobs: Bench = {
  name: 'panel-jobs',
  about: "an admin's everyday jobs in the panel of a real cluster, at a human pace: clicks, keys, seconds",
  run,
};
