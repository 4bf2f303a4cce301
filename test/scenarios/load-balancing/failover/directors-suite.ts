import type { Schemas } from '#libs/api-client';
import { DIRECTOR_FAILOVER } from '../../support/covered.js';
import {
  eventually,
  expect,
  expectEqual,
  expectInTime,
  type Measure,
  sleep,
} from '../../../../lab/src/checks/expect.js';
import type { Suite } from '../../support/scenario.js';
import { connectionsSurvive } from './connections-survive.js';
import { ADVERT_MS, DirectorPair } from './director-pair.js';
import { isolatedDirector } from './isolated-director.js';
import { regrouping } from './regrouping.js';

/**
 * The limit is generous because an emulated machine is slow. `npm run bench -- takeover` measures the real failover
 * times.
 */
const DEATH_LIMIT_MS = 5000;

/** Cuts the active director's link. When that director returns, the addresses must stay with the other director. */
async function proveDeath(pair: DirectorPair, measure: Measure): Promise<void> {
  const begunMs = performance.now();
  const dead = await pair.untilProtected();
  const heir = pair.otherThan(dead);
  await eventually('adverts among the heartbeats', 20_000, async () => {
    const { status } = await pair.cluster.api.get<Schemas['RedundancyView']>('/redundancy');
    return status.heartbeats.some(
      ({ to, beats }) => to.name === dead.name && beats.some(({ kind, isHeard }) => kind === 'vrrp' && isHeard),
    );
  });
  try {
    const { from, cause, gapMs, connectionsLost } = await pair.certificateOf(heir, async () => {
      const outage = await pair.outage(() => pair.cut(dead).then(() => pair.untilCarriedBy(heir)));
      measure(`${dead.name} dead (link cut): ${outage} ms without an answer, at adverts of ${ADVERT_MS} ms`);
      expectInTime('the outage that the client saw', outage, DEATH_LIMIT_MS);
    });
    measure(`its certificate says ${gapMs} ms`);
    expectEqual([from?.name, cause, connectionsLost], [dead.name, 'failure', null], 'the certificate');
    const isPossible = gapMs !== null && gapMs >= ADVERT_MS * 3 && gapMs < performance.now() - begunMs + DEATH_LIMIT_MS;
    expect(isPossible, `a gap of ${gapMs} ms`);
    expectInTime('the gap in the failover report', gapMs, DEATH_LIMIT_MS);
    await pair.proveBothFamilies();
  } finally {
    await pair.reconnect(dead);
  }
  expectEqual((await pair.untilProtected()).name, heir.name, 'who has the addresses after the return');
}

async function proveDrill(pair: DirectorPair, measure: Measure): Promise<void> {
  const giver = await pair.untilProtected();
  const { cause, isDrill, orderedBy, gapMs } = await pair.certificateOf(giver, async () => {
    const outage = await pair.outage(async () => {
      const { status, body } = await pair.cluster.api.call('POST', '/redundancy/director-drill');
      expect(status === 200, `drill: ${JSON.stringify(body)}`);
    });
    measure(`handed over and back in a drill: ${outage} ms without an answer`);
  });
  measure(`the certificate of the way back says ${gapMs} ms`);
  expectEqual([cause, isDrill, orderedBy], ['handover', true, 'admin'], 'the certificate');
  await pair.proveBothFamilies();
}

async function proveDisabled(pair: DirectorPair, measure: Measure): Promise<void> {
  const { api } = pair.cluster;
  const dead = await pair.untilProtected();
  const heir = pair.otherThan(dead);
  await api.finish(
    await api.call('POST', '/redundancy/disable', { minutes: 30, reason: 'lab', includesVirtualIps: true }),
  );
  await eventually('the order to hold', 30_000, async () => (await pair.group())?.reason?.includes('disabled'));
  await pair.cut(dead);
  try {
    await sleep(DEATH_LIMIT_MS);
    const didTake = await pair.carries(heir);
    await api.call('POST', '/redundancy/enable');
    expect(!didTake, `${heir.name} took over although that was disabled`);
    measure(
      `disabled: ${heir.name} takes nothing; armed again, it has them after ${await pair.untilCarriedBy(heir)} ms`,
    );
  } finally {
    await pair.reconnect(dead);
  }
}

async function proveDeaf(pair: DirectorPair, measure: Measure): Promise<void> {
  const deaf = await pair.untilProtected();
  const heir = pair.otherThan(deaf);
  const chain = '{ type filter hook ingress device eth0 priority 0; policy drop; }';
  await pair.run(deaf, `nft 'add table netdev deaf; add chain netdev deaf in ${chain}'`);
  try {
    const { cause, gapMs } = await pair.certificateOf(heir, async () => {
      measure(`${deaf.name} hears nothing: ${heir.name} has its addresses after ${await pair.untilCarriedBy(heir)} ms`);
      await pair.proveBothFamilies();
    });
    expectEqual([cause, gapMs], ['failure', null], 'the certificate');
  } finally {
    await pair.run(deaf, 'nft delete table netdev deaf');
  }
  expectEqual((await pair.untilProtected()).name, heir.name, 'who has the addresses when it hears again');
}

async function proveFrozen(pair: DirectorPair, measure: Measure): Promise<void> {
  const frozen = await pair.untilProtected();
  const heir = pair.otherThan(frozen);
  await pair.cluster.agent(frozen).signal('SIGSTOP');
  try {
    measure(
      `agent of ${frozen.name} frozen: ${heir.name} has its addresses after ${await pair.untilCarriedBy(heir)} ms`,
    );
    await pair.proveBothFamilies();
  } finally {
    await pair.cluster.agent(frozen).signal('SIGCONT');
  }
  expectEqual((await pair.untilProtected()).name, heir.name, 'who has the addresses when it goes on');
}

export const directorPair: Suite<DirectorPair> = {
  name: 'directors',
  file: 'test/scenarios/load-balancing/failover/directors-suite.ts',
  covers: [...DIRECTOR_FAILOVER, 'apps/node-agent/src/load-balancing/director', 'apps/node-agent/src/network'],
  scenarios: [
    {
      name: 'vip-failover',
      about:
        'a director dies, returns, is drilled, is put on hold: its virtual IPs move, with a failover report each time',
      run: async (pair, measure) => {
        for (const prove of [proveDeath, proveDrill, proveDisabled]) await prove(pair, measure);
      },
    },
    connectionsSurvive,
    regrouping,
    isolatedDirector,
    {
      name: 'deaf-director',
      about: 'a director sends but hears nothing: the other has its virtual IPs',
      run: proveDeaf,
    },
    {
      name: 'frozen-agent',
      about: 'the agent of a director stands still: the other has its virtual IPs',
      run: proveFrozen,
    },
  ],
  up: (place) => DirectorPair.up(place),
  traces: async (pair) => JSON.stringify(await Promise.allSettled([pair.group(), pair.switches()])),
  down: ({ cluster }) => cluster.down(),
};
