import type { Schemas } from '#libs/api-client';
import { eventually } from '../../../lab/src/checks/expect.js';
import type { Machine } from '../../../lab/src/install/machine.js';
import { measurePause, type Pause } from '../checks/pause.js';
import type { ClientKind } from '../clients/attempt.js';
import { RECOVERY_MS, type WholeCluster } from '../cluster/cluster.js';
import { FURTHER_STEPS } from '../cluster/light-cluster.js';
import { runSteps } from '../cluster/steps.js';
import type { Experiment, Trial } from './experiment.js';
import { CLIENT_GROUPS, recordFigure, type Victim } from './figures.js';
import { cutPowerSoon } from './timed-cut.js';

const REQUEST_EVERY_MS = 100;
/** Each request of these kinds starts processes, which keep an emulated server busy for most of a second. */
const HEAVY_KINDS: readonly ClientKind[] = ['upload', 'mail'];
const HEAVY_EVERY_MS = 1500;
/** A pause has ended if no request is disturbed for this long. It outlasts the writer's rest from a slow standby. */
const CALM_MS = 12_000;

const inSeconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;
const describePause = (kind: ClientKind, { newMs, waitingMs, failures }: Pause): string =>
  `${kind} ${inSeconds(newMs)} (waiting ${inSeconds(waitingMs)}, ${failures} failed)`;

/** Cuts the power under a stream of requests, and returns once the stream has been served calmly again. */
async function measureCut(
  { clients }: Experiment,
  server: Machine,
  kinds: readonly ClientKind[],
): Promise<Map<ClientKind, Pause>> {
  const [end, fromMs] = [new AbortController(), Date.now()];
  const everyMs = kinds.some((kind) => HEAVY_KINDS.includes(kind)) ? HEAVY_EVERY_MS : REQUEST_EVERY_MS;
  const stream = clients.stream(kinds, everyMs, end.signal);
  const isServed = (kind: ClientKind): boolean =>
    clients.attempts.some((one) => one.kind === kind && one.fromMs >= fromMs && one.failure === null);
  await eventually('the first answers', RECOVERY_MS, () => Promise.resolve(kinds.every(isServed)));
  const cutMs = await cutPowerSoon(server);
  clients.log({ kind: 'event', title: `${server.name} has lost power` });
  const measure = (kind: ClientKind, untilMs = Infinity): Pause | null => {
    const attempts = [...clients.attempts, ...clients.listUnanswered()];
    const own = attempts.filter((one) => one.kind === kind && one.fromMs >= fromMs && one.fromMs < untilMs);
    return measurePause(own, cutMs);
  };
  const isCalm = (kind: ClientKind): boolean =>
    cutMs + (measure(kind, Date.now() - 3000)?.newMs ?? Infinity) < Date.now() - CALM_MS;
  await eventually('the clients to be served', RECOVERY_MS, () => Promise.resolve(kinds.every(isCalm)), 500);
  end.abort();
  await stream;
  const isAnswered = (): boolean => clients.listUnanswered().every((one) => one.fromMs < cutMs);
  await eventually('the last requests', RECOVERY_MS, () => Promise.resolve(isAnswered()));
  const measureFinally = (kind: ClientKind): Pause => {
    const pause = measure(kind);
    if (pause === null) throw new Error(`The last request of ${kind} was disturbed again. See clients.log.`);
    return pause;
  };
  return new Map(kinds.map((kind) => [kind, measureFinally(kind)]));
}

/** A role that has moved without a cut shows that the host is too slow for the default tolerance. */
export async function gatherRoles(cluster: WholeCluster): Promise<Machine> {
  const holder = await cluster.findHolder('store-main');
  for (const role of await cluster.readRoles()) {
    if (role.holder?.name !== holder.name) await cluster.cli(`redundancy handover ${role.name} --wait`);
  }
  await cluster.untilProtected();
  return holder;
}

export async function printSteps({ cluster, say }: Experiment, sinceMs: number): Promise<void> {
  const { items } = await cluster.api.get<{ items: Schemas['RoleSwitchView'][] }>('/redundancy/switches?limit=20');
  for (const { roleName, steps } of items.filter(({ at }) => Date.parse(at) > sinceMs)) {
    if (steps !== undefined) say(`    ${roleName}: ${steps.map(({ title, ms }) => `${title} ${ms} ms`).join('; ')}`);
  }
}

async function cutPower(experiment: Experiment, victim: Victim, kinds: readonly ClientKind[]): Promise<void> {
  const { cluster, say } = experiment;
  const holder = await gatherRoles(cluster);
  const [server, fromMs] = [victim === 'holder' ? holder : cluster.otherServer(holder), Date.now()];
  const pauses = await measureCut(experiment, server, kinds);
  say(`  ${server.name}, the ${victim}: ${[...pauses].map(([kind, pause]) => describePause(kind, pause)).join(', ')}`);
  for (const [kind, { newMs, waitingMs }] of pauses) {
    recordFigure(`pause ${victim} ${kind}`, newMs / 1000);
    recordFigure(`waiting ${victim} ${kind}`, waitingMs / 1000);
  }
  await server.boot();
  await cluster.untilProtected();
  await printSteps(experiment, fromMs);
}

export const powerCutTimes: Trial = {
  name: 'power-cut-times',
  about: 'how long each kind of client pauses when a server loses power, with all times at their defaults',
  isLight: true,
  async run(experiment, { cuts, clientKinds }) {
    const measure = async (): Promise<void> => {
      for (const kinds of clientKinds.length > 0 ? [clientKinds] : CLIENT_GROUPS) {
        for (const kind of kinds) await runSteps(experiment.cluster, FURTHER_STEPS[kind] ?? {}, experiment.say);
        await experiment.cluster.untilProtected();
        // The holder's roles stay with the survivor, so the two servers take turns.
        for (let round = 0; round < cuts; round += 1)
          for (const victim of ['holder', 'standby'] as const) await cutPower(experiment, victim, kinds);
      }
    };
    await experiment.withoutClients(measure);
    await experiment.observe('Nothing that was confirmed is lost', () => Promise.resolve());
  },
};
