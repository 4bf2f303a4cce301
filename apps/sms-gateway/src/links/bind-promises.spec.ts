import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { SmsLink } from '#libs/contracts';
import { FakeProvider } from '../dispatch/testing/dispatch-fixture.js';
import { LinkSet } from './link-set.js';
import { BindPromises } from './bind-promises.js';

const IDS = ['a', 'b', 'c'];
const LINK = {
  id: 'link',
  nodeIds: IDS,
  takeover: 'automatic',
  heldBy: null,
  messagesPerSecond: null,
  messagesPerDay: null,
  transport: { kind: 'smpp' },
} as SmsLink;
const SECTION = {
  links: [LINK],
  gateways: IDS.map((name) => ({ machineId: name, name, peer: { addresses: [], port: 1 } })),
};
const STEP_MS = 500;

/** Three gateways, of which at most one has the journal's lease. The others work without the journal. */
class Simulation {
  nowMs = 0;
  leasedId: string | null = null;
  /** Paths such as `ab`, on which either the requests or the answers are lost. */
  losses = new Map<string, 'requests' | 'answers'>();
  readonly gateways = new Map(IDS.map((id) => [id, this.start(id)]));

  start(id: string) {
    const machineId = () => id;
    const promises = new BindPromises({
      machineId,
      section: () => SECTION,
      mayWorkAlone: () => true,
      nowMs: () => this.nowMs,
    });
    const links = new LinkSet({ machineId, promises, open: () => new FakeProvider() });
    links.configure(SECTION);
    return { promises, links };
  }

  get holders(): string[] {
    return IDS.filter((id) => this.gateways.get(id)?.links.all.get(LINK.id)?.isHeld);
  }

  async run(steps: number): Promise<void> {
    for (let step = 0; step < steps; step += 1) {
      this.nowMs += STEP_MS;
      for (const [id, { links }] of this.gateways) if (id !== this.leasedId) links.dropLeased();
      for (const [id, { links }] of this.gateways) {
        const leases = [{ linkId: LINK.id, machineId: id }];
        if (id === this.leasedId) links.applyHeartbeat({ leases, yields: [], links: [], sent: [], queued: [] }, []);
        links.reviewBinds(id !== this.leasedId);
        expect(this.holders.length).toBeLessThan(2);
        for (const peerId of IDS) await this.report(id, peerId).catch(() => undefined);
      }
    }
  }

  private async report(id: string, peerId: string): Promise<void> {
    const [own, peer, loss] = [this.gateways.get(id), this.gateways.get(peerId), this.losses.get(id + peerId)];
    if (own === undefined || peer === undefined || own === peer) return;
    const claimedIds = [...own.links.listOwnIds(), ...own.links.listOrphans().map((link) => link.id)];
    const status = { hasJournal: id === this.leasedId, claimedIds, links: [], binds: [], optOuts: [], spooledCount: 0 };
    await own.promises.ask(peerId, claimedIds, () => {
      const answer = loss === 'requests' ? [] : peer.promises.answer(id, status, peer.links.listOwnIds());
      return loss === undefined ? Promise.resolve(answer) : Promise.reject(new Error('lost'));
    });
  }
}

const node = fc.constantFrom(...IDS);
const phase = fc.record({
  leasedId: fc.option(node, { freq: 2 }),
  restartedId: fc.option(node, { freq: 2 }),
  losses: fc.array(fc.tuple(node, node, fc.constantFrom('requests', 'answers')), { maxLength: 4 }),
  steps: fc.integer({ min: 1, max: 12 }),
});

it('never allows two binds, and finds a holder without the journal once all gateways reach each other', async () => {
  const property = fc.property(fc.array(phase, { maxLength: 10 }), async (phases) => {
    const simulation = new Simulation();
    for (const { leasedId, restartedId, losses, steps } of phases) {
      simulation.leasedId = leasedId;
      simulation.losses = new Map(losses.map(([from, to, loss]) => [from + to, loss]));
      if (restartedId !== null) simulation.gateways.set(restartedId, simulation.start(restartedId));
      await simulation.run(steps);
    }
    simulation.leasedId = null;
    simulation.losses.clear();
    await simulation.run(20);
    expect(simulation.holders).toHaveLength(1);
  });
  await fc.assert(property, { seed: 29, numRuns: 500 });
});

it('keeps the bind of a less preferred gateway through an outage', async () => {
  const simulation = new Simulation();
  simulation.leasedId = 'c';
  await simulation.run(10);
  simulation.leasedId = null;
  await simulation.run(100);
  expect(simulation.holders).toEqual(['c']);
});

it('needs a promise from the node to which a link was moved, even if the link no longer lists that node', () => {
  const { promises } = new Simulation().start('a');
  expect([null, 'b'].map((heldBy) => promises.mayHold({ ...LINK, nodeIds: ['a'], heldBy }))).toEqual([true, false]);
});
