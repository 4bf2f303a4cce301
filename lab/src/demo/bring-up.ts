import { mkdir, rmdir } from 'node:fs/promises';
import { join } from 'node:path';
import { Lab } from '../lab.js';
import { cleanUpLeftovers } from '../run/teardown.js';
import { DemoApi } from './api.js';
import { Client, VISITS } from './client.js';
import { ClusterSetup, WEB } from './cluster-setup.js';
import { Credentials } from './credentials.js';
import { FrontDoor, newGuidePath } from './guide/front-door.js';
import { Guide } from './guide/guide.js';
import { Tally } from './guide/tally.js';
import { showLabSteps } from './lab-steps.js';
import { machinePower } from './machine-power.js';
import { Managers, PAIR_MOUNT } from './managers.js';
import { Members } from './members.js';
import { PairSetup } from './pair-setup.js';
import type { Show, Step } from './show.js';
import { SiteSetup } from './site-setup.js';
import { renderTexts, SmsSetup } from './sms-setup.js';
import type { TakeDown } from './take-down.js';
import { CLIENT_NAME, labMachines, MEMBERS, SERVICE_URL, type Variant } from './topology.js';
import { renderVisits, type VisitCount } from './visits.js';

export interface DemoOptions {
  readonly steps: Show;
  /** Port of the panel on 127.0.0.1. */
  readonly port: number;
  /** Take everything down as soon as it has worked. */
  readonly isOnce: boolean;
  readonly variant: Variant;
  readonly stateDir: string;
  /** Of the other variants, whose machines have the same names: one of them may have been cut off. */
  readonly otherStateDirs: readonly string[];
  readonly kernelDir: string;
  readonly projectDir: string;
}

interface Result {
  readonly visits: VisitCount;
  readonly texts: VisitCount | undefined;
  readonly guidePath: string;
  readonly adminPassword: string | null;
}

const OFFERS: Readonly<Record<Variant, string>> = {
  plain: 'Kill a node and bring it back',
  sites: 'Change a file once and see it from every node',
  pairs: "Kill the active director or manager and watch a client's counter go on",
};

/** Makes what is missing of the cluster, tries it, and tells where it is. */
export async function bringUp(
  options: DemoOptions,
  takeDown: TakeDown,
  signal: AbortSignal,
): Promise<{ hasWorked: boolean }> {
  const { steps, stateDir, projectDir, variant } = options;
  const [clusterDir, machinesDir] = [join(stateDir, 'cluster'), join(stateDir, 'lab', 'machines')];
  const onEvent = (message: string): void => {
    if (!signal.aborted) steps.mark('·', message);
  };
  const step: Step = async (title, work) => {
    signal.throwIfAborted();
    return steps.step(title, work);
  };
  await mkdir(clusterDir, { recursive: true, mode: 0o755 });
  const lab = await upLab(options, takeDown, signal);
  const guidePath = newGuidePath();
  const managers = await Managers.create({ ...options, lab, clusterDir, guidePath, signal, onEvent });
  takeDown.add('Stop the manager and its stores', () => managers.stop());
  const members = new Members({ lab, machinesDir, projectDir, onEvent });
  takeDown.add('Stop the agents', () => members.stop());

  const managerSocket = (): string => managers.inCharge.stack.httpSocket;
  const [api, wanted] = [new DemoApi(managerSocket), MEMBERS[variant]];
  const ground = { api, lab, wanted, members, managers, step, signal };
  const setup = new ClusterSetup(ground);
  const balance = (checks: readonly object[]): Promise<void> => setup.balance({ ...WEB, checks });
  const sms = variant === 'plain' ? new SmsSetup({ ...ground, setup }) : null;
  const site = variant === 'sites' ? new SiteSetup({ ...ground, balance }) : null;
  const pairs = variant === 'pairs' ? new PairSetup(ground) : null;

  await site?.prepare(machinesDir);
  await step('Start the agents', () =>
    Promise.all(wanted.map(async (member) => members.startAgent(member, await managers.prepareAgent(member.name)))),
  );
  const credentials = new Credentials(clusterDir);
  await managers.start(step, credentials);
  const door = new FrontDoor({ projectDir, guidePath, managerSocket });
  await door.open(options.port);
  takeDown.add('Close the panel', () => door.close());
  await pairs?.resume();
  const adminPassword = await step('Log in', () =>
    credentials.logIn(api, (name) => managers.inCharge.stack.issueToken(name)),
  );

  await pairs?.finishFounding();
  await setup.join();
  await pairs?.pairDirectors();
  await (site ?? setup).serve();
  await pairs?.pairManagers();
  await pairs?.untilProtected();
  const client = new Client(lab.machine(CLIENT_NAME), site?.domain);
  const visits = await step('Visit the service through its virtual IP', () => client.visit());
  const texts = await sms?.serve();

  const tally = new Tally();
  await client.keepVisiting((visit) => tally.add(visit));
  door.guide = new Guide({ variant, tally, sms, site, pairs, power: machinePower(lab, members, managers, signal) });
  tellResult(options, { visits, texts, guidePath, adminPassword });
  return { hasWorked: [visits, texts ?? visits].every(hasWorked) };
}

const hasWorked = ({ failures, perNode }: VisitCount): boolean => failures.length === 0 && perNode.size > 0;

async function upLab(
  { steps, stateDir, otherStateDirs, kernelDir, variant }: DemoOptions,
  takeDown: TakeDown,
  signal: AbortSignal,
): Promise<Lab> {
  for (const other of otherStateDirs) await cleanUpLeftovers(join(other, 'lab'));
  const lab = await Lab.up({
    stateDir: join(stateDir, 'lab'),
    kernelDir,
    machines: labMachines(variant),
    signal,
    onStep: showLabSteps(steps),
  });
  if (variant === 'pairs') takeDown.add(null, () => rmdir(PAIR_MOUNT).catch(() => undefined));
  takeDown.add(null, () => lab.down());
  takeDown.add('Stop the services', async () => {
    await Promise.all(lab.machines.filter(({ isOnHost }) => isOnHost).map((machine) => machine.killAll()));
  });
  return lab;
}

function tellResult(
  { steps, port, variant, isOnce }: DemoOptions,
  { visits, texts, guidePath, adminPassword }: Result,
): void {
  const origin = `http://127.0.0.1:${port}`;
  steps.say('');
  steps.say(`${VISITS} requests to ${SERVICE_URL}: ${renderVisits(visits)}`);
  if (texts !== undefined) steps.say(renderTexts(texts));
  if (!isOnce) steps.say(`${OFFERS[variant]}: ${origin}${guidePath}`);
  steps.say(
    adminPassword === null
      ? 'User admin, with the password that was chosen at the first log-in'
      : `User admin, one-time password ${adminPassword}`,
  );
  steps.say(`Directorate is ready: ${origin}/ (after ${(steps.elapsedMs / 1000).toFixed(0)} s)`);
}
