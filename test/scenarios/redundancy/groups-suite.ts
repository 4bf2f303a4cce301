import { readFile } from 'node:fs/promises';
import { RESTART_SECONDS } from '#libs/redundancy';
import { responderStartLog } from '../support/agent.js';
import { WRITER_ROLES } from '../support/covered.js';
import {
  expect,
  expectEqual,
  expectInTime,
  sleep,
  together,
  waitUnless,
  waitUnlessEqual,
} from '../../../lab/src/checks/expect.js';
import type { Suite } from '../support/scenario.js';
import { addressSwap } from './address-swap.js';
import {
  type Group,
  groupScenario,
  MAIL,
  MEMBERS,
  NOBODY,
  STANDBY,
  TOLERANCE_SECONDS,
  until,
  watch,
  WEB,
} from './group.js';
import { mxOneGuide } from './mx-one-guide.js';
import { RoleCluster } from './role-cluster.js';
import { standbyData } from './standby-data.js';
import { staqwareGuide } from './staqware-guide.js';
import { roleVirtualMac } from './role-virtual-mac.js';

/** With preloading, the services run on both holder and standby, so only the gate keeps two machines from answering. */
const PRELOADED = { isPreloaded: true };

const nPlusOne = groupScenario(
  {
    name: 'n-plus-one',
    about: 'one standby for two servers: the more important one gets it',
    settings: { minimumHoldSeconds: 1 },
  },
  async (group, cluster) => {
    // Only WEB's agent is killed. Its etcd keeps running, so that the voters keep their majority at the second failure.
    await group.moves('agent killed', WEB, STANDBY, () => cluster.agent(WEB).kill());
    await group.moves('power cut, standby taken', MAIL, STANDBY, () => cluster.powerOff(MAIL));
    expectEqual(await group.servers(WEB), NOBODY, 'the identity that had to give way');
    await Promise.all([cluster.agent(WEB).start(), cluster.powerOn(MAIL)]);
    await group.untilAt(WEB, WEB);
    await group.untilWhole();
    await group.moves('fallback by hand', MAIL, MAIL, () => group.handOver(MAIL, MAIL));
  },
);

const survivors = groupScenario(
  {
    name: 'survivors',
    about: 'a regular takes a second identity when the standby is down, without the manager',
    settings: { spreadsOverSurvivors: true },
  },
  async (group, cluster) => {
    await cluster.agent(STANDBY).stop();
    await group.moves('agent killed, standby and manager away', MAIL, WEB, async () => {
      await cluster.stack.manager.stop();
      try {
        await cluster.agent(MAIL).kill();
        await until('the survivor to answer', async () => {
          waitUnlessEqual(await group.servers(MAIL), [WEB.name, WEB.name], 'the client');
        });
      } finally {
        await cluster.stack.startManager();
      }
    });
    await Promise.all([MAIL, STANDBY].map((one) => cluster.agent(one).start()));
    await group.untilWhole();
    await group.stays("the survivor's own identity at the fallback", WEB, () => group.handOver(MAIL, MAIL));
  },
);

const preloaded = groupScenario(
  { name: 'preloaded', about: 'a standby runs the services behind its gate, switched on in place', settings: {} },
  async (group, cluster) => {
    await group.stays('preloading switched on', MAIL, () => group.change(PRELOADED));
    expect((await cluster.run(STANDBY, 'ss', '-Hltn')).includes(':8080'), 'the standby does not run the service');
    await cluster.run(STANDBY, 'nft', 'flush ruleset');
    await until('the gate to be back after a reload of the firewall', async () => {
      await cluster.run(STANDBY, 'nft', 'list table netdev directorate_gate');
    });
    await group.untilAt(MAIL, MAIL);
    await group.moves('handover', MAIL, STANDBY, () => group.handOver(MAIL, STANDBY));
    await group.untilWhole();
    await group.moves('agent stopped', MAIL, MAIL, () => cluster.agent(STANDBY).stop());
    await cluster.agent(STANDBY).start();
    await group.untilWhole();
    await group.moves('power cut', MAIL, STANDBY, () => cluster.powerOff(MAIL));
    await cluster.powerOn(MAIL);
  },
);

const frozenHolder = groupScenario(
  { name: 'frozen-holder', about: 'the kernel silences a holder whose agent stands still', settings: PRELOADED },
  async (group, cluster) => {
    await group.moves('agent frozen', MAIL, STANDBY, () => cluster.agent(MAIL).signal('SIGSTOP'));
    await group.stays('agent thawed', MAIL, () => cluster.agent(MAIL).signal('SIGCONT'));
  },
);

/** Longer than the outage tolerance, and than the lifetime that an address has beyond its gate. */
const SLOW_START_MS = 20_000;

const agentRestart = groupScenario(
  {
    name: 'agent-restart',
    about: 'a role stays while its agent restarts, and moves if no agent returns',
    settings: {},
  },
  async (group, cluster) => {
    const agent = cluster.agent(MAIL);
    const starts = (): Promise<string> => readFile(responderStartLog(agent.dir), 'utf8');
    const startsBefore = await starts();
    const gapMs = await group.stays('agent restarted slowly', MAIL, async () => {
      await agent.stopForRestart();
      await sleep(SLOW_START_MS);
      expectEqual(await group.servers(MAIL), [MAIL.name, MAIL.name], 'while no agent runs');
      await agent.start();
      await group.untilWhole();
    });
    expectInTime('the pause that the client saw', gapMs, 2000);
    expectEqual(await starts(), startsBefore, 'the starts of the service');
    await group.moves('no agent returns', MAIL, STANDBY, async () => {
      await agent.stopForRestart();
      await sleep(RESTART_SECONDS * 1000);
    });
    await agent.start();
    await group.untilWhole();
    await group.moves('agent stopped right after a restart', MAIL, MAIL, async () => {
      await cluster.agent(STANDBY).stopForRestart();
      await cluster.agent(STANDBY).start();
      await cluster.agent(STANDBY).stop();
    });
    await cluster.agent(STANDBY).start();
  },
);

const splitBrain = groupScenario(
  {
    name: 'split-brain',
    about: 'each cable of holder and standby is cut alone, then each two of them',
    settings: PRELOADED,
  },
  async (group, cluster) => {
    const cables = (['holder', 'standby'] as const).flatMap((side) =>
      (['heartbeat', 'lan'] as const).map((path) => ({ side, path })),
    );
    const pairs = cables.flatMap((one, at) => cables.slice(at + 1).map((other) => [one, other]));
    for (const cuts of [...cables.map((one) => [one]), ...pairs]) {
      const isHome = (await group.role(MAIL)).holder?.name === MAIL.name;
      const sides = isHome ? { holder: MAIL, standby: STANDBY } : { holder: STANDBY, standby: MAIL };
      const what = `cut: ${cuts.map(({ side, path }) => `${path} of the ${side}`).join(', ')}`;
      const cut = (): Promise<void> => together(cuts.map(({ side, path }) => cluster.cut(sides[side], [path])));
      const reconnect = (): Promise<void> =>
        together([MAIL, STANDBY].map((one) => cluster.reconnect(one))).then(() => group.untilWhole());
      const lost = cuts.flatMap(({ side, path }) => (path === 'lan' ? side : []));
      if (!lost.includes('holder')) await group.stays(what, MAIL, cut);
      else if (lost.length === 1) await group.moves(what, MAIL, sides.standby, cut);
      // The client reaches neither the holder nor the standby. What matters is that only one of them answers
      // afterwards.
      else
        await watch(cluster, MAIL, () =>
          cut()
            .then(() => sleep(TOLERANCE_SECONDS * 1000))
            .then(reconnect),
        );
      if (cuts.length === 1) await untilCableIsNamed(group);
      await watch(cluster, MAIL, reconnect);
    }
  },
);

const untilCableIsNamed = (group: Group): Promise<void> =>
  until('the cable to be named', async () => {
    waitUnless(
      (await group.status()).heartbeats.some(({ verdict }) => verdict === 'path-cut'),
      'no path is said to be cut',
    );
  });

const healedPartition = groupScenario(
  { name: 'healed-partition', about: 'a holder that was cut off returns and disturbs nobody', settings: PRELOADED },
  async (group, cluster) => {
    await group.moves('both cables cut', MAIL, STANDBY, () => cluster.cut(MAIL));
    await group.stays('healed', MAIL, async () => {
      await cluster.reconnect(MAIL);
      await group.untilWhole();
    });
  },
);

const flapping = groupScenario(
  {
    name: 'flapping',
    about: 'an identity returns automatically twice, and stays away after the third failure',
    settings: { ...PRELOADED, fallback: 'automatic', stableSeconds: 1 },
  },
  async (group, cluster) => {
    const agent = cluster.agent(MAIL);
    for (const round of [1, 2]) {
      await group.moves(`failure ${round}`, MAIL, STANDBY, () => agent.signal('SIGSTOP'));
      await group.moves(`return ${round}`, MAIL, MAIL, () => agent.signal('SIGCONT'));
    }
    await group.moves('failure 3', MAIL, STANDBY, () => agent.signal('SIGSTOP'));
    await group.stays('return 3', MAIL, async () => {
      await agent.signal('SIGCONT');
      await group.untilWhole();
    });
    expect((await group.role(MAIL)).dampedUntil !== null, 'the role is not said to be damped');
  },
);

/** Redundancy groups with real agents, etcd and packets. */
export const redundancyGroups: Suite<RoleCluster> = {
  name: 'groups',
  file: 'test/scenarios/redundancy/groups-suite.ts',
  covers: WRITER_ROLES,
  scenarios: [
    nPlusOne,
    survivors,
    preloaded,
    frozenHolder,
    agentRestart,
    splitBrain,
    healedPartition,
    staqwareGuide,
    mxOneGuide,
    flapping,
    roleVirtualMac,
    standbyData,
    addressSwap,
  ],
  up: (place) => RoleCluster.up(place, { name: 'dgrp', members: MEMBERS }),
  traces: async (cluster) => `${await cluster.traces()}\n${await cluster.stack.managerLog()}`,
  down: (cluster) => cluster.down(),
};
