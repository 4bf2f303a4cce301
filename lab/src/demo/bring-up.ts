import { rmdir } from 'node:fs/promises';
import { join } from 'node:path';
import { LabCluster, prepareCluster } from '../cluster/cluster.js';
import { PAIR_MOUNT } from '../cluster/managers.js';
import type { Step } from '../cluster/step.js';
import { cleanUpLeftovers } from '../run/teardown.js';
import { BlogSetup } from './blog-setup.js';
import { Client, VISITS } from './client.js';
import { ClusterSetup, WEB } from './cluster-setup.js';
import { Credentials } from './credentials.js';
import { FrontDoor, newGuidePath } from './guide/front-door.js';
import { Guide } from './guide/guide.js';
import { Tally } from './guide/tally.js';
import { showLabSteps } from './lab-steps.js';
import { machinePower } from './machine-power.js';
import { PairSetup } from './pair-setup.js';
import type { Show } from './show.js';
import { SiteSetup } from './site-setup.js';
import { renderTexts, SmsSetup } from './sms-setup.js';
import type { TakeDown } from './take-down.js';
import {
  CLIENT_NAME,
  CLUSTER_NAME,
  describeAgent,
  labMachines,
  managersOf,
  MEMBERS,
  QUORUM_IP,
  SERVICE_URL,
  type Variant,
} from './topology.js';
import { renderVisits, type VisitCount } from './visits.js';

export interface DemoOptions {
  readonly steps: Show;
  /** Port of the panel on 127.0.0.1. */
  readonly port: number;
  /** Take everything down again as soon as the demo has been verified. */
  readonly isOnce: boolean;
  readonly variant: Variant;
  readonly stateDir: string;
  /**
   * State directories of the other variants. Their machines have the same names, and a killed run may have left some.
   */
  readonly otherStateDirs: readonly string[];
  readonly kernelDir: string;
  readonly projectDir: string;
}

interface Result {
  readonly visits: VisitCount;
  readonly texts: VisitCount | undefined;
  readonly blog: BlogSetup | null;
  readonly guidePath: string;
  readonly adminPassword: string | null;
}

const OFFERS: Readonly<Record<Variant, string>> = {
  plain: 'Kill a node and bring it back',
  wordpress: 'Kill a node or the database writer while a visitor posts comments',
  sites: 'Change a file once and see it from every node',
  pairs: 'Kill the active director or manager and watch a client keep getting answers',
};

/** Creates the missing parts of the cluster, tests it, and prints its address. */
export async function bringUp(
  options: DemoOptions,
  takeDown: TakeDown,
  signal: AbortSignal,
): Promise<{ hasWorked: boolean }> {
  const { steps, stateDir, projectDir, variant } = options;
  const onEvent = (message: string): void => {
    if (!signal.aborted) steps.mark('·', message);
  };
  const step: Step = async (title, work) => {
    signal.throwIfAborted();
    return steps.step(title, work);
  };
  const [guidePath, wanted] = [newGuidePath(), MEMBERS[variant]];
  for (const other of options.otherStateDirs) await cleanUpLeftovers(join(other, 'lab'));
  const prepared = await prepareCluster({
    name: CLUSTER_NAME,
    quorumIp: QUORUM_IP,
    lab: { kernelDir: options.kernelDir, machines: labMachines(variant), onStep: showLabSteps(steps) },
    managers: managersOf(variant),
    members: wanted.map((member) => describeAgent(member, projectDir, variant)),
    isDurable: true,
    testsNodes: true,
    projectDir,
    stateDir,
    guidePath,
    signal,
    step,
    onEvent,
  });
  const cluster = new LabCluster(prepared);
  planTakeDown(cluster, variant, takeDown);

  const { api, lab, managers } = cluster;
  const ground = { api, lab, wanted, managers, step, signal };
  const setup = new ClusterSetup(ground);
  const balance = (checks: readonly object[]): Promise<void> => setup.balance({ ...WEB, checks });
  const sms = variant === 'plain' ? new SmsSetup({ ...ground, setup }) : null;
  const site = variant === 'sites' ? new SiteSetup({ ...ground, balance }) : null;
  const blog = variant === 'wordpress' ? new BlogSetup({ ...ground, balance, stateDir }) : null;
  const pairs = variant === 'pairs' ? new PairSetup(ground) : null;

  const credentials = new Credentials(prepared.clusterDir);
  const door = new FrontDoor({
    projectDir,
    guidePath,
    blogSocket: blog?.socket,
    managerSocket: () => managers.inCharge.stack.httpSocket,
  });
  let adminPassword: string | null = null;
  const logIn = async (): Promise<void> => {
    await door.open(options.port);
    takeDown.add('Close the panel', () => door.close());
    await pairs?.resume();
    adminPassword = await step('Log in', () =>
      credentials.logIn(api, (name) => managers.inCharge.stack.issueToken(name)),
    );
    await pairs?.finishFounding();
  };
  await (site ?? blog)?.prepare(prepared.machinesDir);
  await cluster.start({ logIn, onAdminPassword: (password) => credentials.keepPassword(password) });

  await setup.addVirtualIp();
  await pairs?.pairDirectors();
  await (site ?? blog ?? setup).serve();
  await pairs?.pairManagers();
  await pairs?.untilProtected();
  const client = new Client(lab.machine(CLIENT_NAME), (site ?? blog)?.domain);
  const visits = await step('Send requests to the virtual IP', () => client.visit());
  const texts = await sms?.serve();

  const tally = new Tally();
  await client.keepVisiting((visit) => tally.add(visit));
  door.guide = new Guide({ variant, tally, sms, site, blog, pairs, power: machinePower(cluster, signal) });
  printResult(options, { visits, texts, blog, guidePath, adminPassword });
  return { hasWorked: [visits, texts ?? visits].every(hasWorked) };
}

const hasWorked = ({ failures, perNode }: VisitCount): boolean => failures.length === 0 && perNode.size > 0;

/** Registers the cleanup steps. They run in the reverse order of their registration. */
function planTakeDown(cluster: LabCluster, variant: Variant, takeDown: TakeDown): void {
  const { lab, managers } = cluster;
  if (variant === 'pairs') takeDown.add(null, () => rmdir(PAIR_MOUNT).catch(() => undefined));
  takeDown.add(null, () => lab.down());
  takeDown.add('Stop the services', async () => {
    await Promise.all(lab.machines.filter(({ isOnHost }) => isOnHost).map((machine) => machine.killAll()));
  });
  takeDown.add('Stop the manager, PostgreSQL and Redis', () => managers.stop());
  takeDown.add('Stop the agents', () => cluster.stopAgents());
}

function printResult(
  { steps, port, variant, isOnce }: DemoOptions,
  { visits, texts, blog, guidePath, adminPassword }: Result,
): void {
  const origin = `http://127.0.0.1:${port}`;
  steps.say('');
  steps.say(`${VISITS} requests to ${SERVICE_URL}: ${renderVisits(visits)}`);
  if (texts !== undefined) steps.say(renderTexts(texts));
  if (blog !== null) steps.say(`WordPress: http://${blog.domain}:${port}/, user admin, password ${blog.password}`);
  if (!isOnce) steps.say(`${OFFERS[variant]}: ${origin}${guidePath}`);
  steps.say(
    adminPassword === null
      ? 'User admin, with the password that was chosen at the first login'
      : `User admin, one-time password ${adminPassword}`,
  );
  steps.say(`Directorate is ready: ${origin}/ (after ${(steps.elapsedMs / 1000).toFixed(0)} s)`);
}
