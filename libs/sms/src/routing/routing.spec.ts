import { array, assert, constantFrom, integer, property, record, subarray } from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { SmsLink, SmsRoute } from '#libs/contracts';
import { standingsOf } from './link-standing.js';
import { type LinkState, type RoutedMessage, SmsRouter } from './router.js';

const link = (id: string, more: Partial<SmsLink> = {}): SmsLink => ({
  id,
  name: id,
  transport: { kind: 'loopback', delayMs: 0 },
  nodeIds: [],
  takeover: 'automatic',
  heldBy: null,
  messagesPerSecond: null,
  messagesPerDay: null,
  cost: 0,
  ...more,
});
const route = (id: string, order: number, more: Partial<SmsRoute> = {}): SmsRoute => ({
  id,
  name: id,
  order,
  prefixes: [],
  senders: [],
  accountIds: [],
  classes: [],
  choice: 'order',
  links: [{ linkId: 'a', weight: 1 }],
  ...more,
});
const message: RoutedMessage = { to: '447700900123', from: 'Shop', accountId: 'one', class: 'normal' };
const working = (outstanding = 0): LinkState => ({ trouble: null, outstanding });
const both = [
  { linkId: 'a', weight: 1 },
  { linkId: 'b', weight: 3 },
];

describe(SmsRouter.name, () => {
  it('chooses the first matching route that has a working link, and says why', () => {
    const router = new SmsRouter({
      links: [link('a'), link('b')],
      routes: [
        route('rest', 9, { links: both }),
        route('urgent', 1, { classes: ['urgent'] }),
        route('british', 2, { prefixes: ['44', '447'] }),
        route('german', 3, { prefixes: ['49'] }),
      ],
    });
    const states = new Map([
      ['a', { trouble: 'wrong password', outstanding: 0 }],
      ['b', working()],
    ]);
    const { route: chosen, linkId, trials } = router.explain(message, states);
    expect([chosen?.id, linkId]).toEqual(['rest', 'b']);
    expect(trials.map(({ name, reason }) => `${name}: ${reason}`)).toEqual([
      'urgent: it is not for normal messages',
      'british: it matches, but none of its links works (a: wrong password)',
      'german: the number matches none of its prefixes',
      'rest: it matches, and uses the link b: it is the first that works',
    ]);
    expect(router.choose(message, new Map()).route?.id).toBe('british');
    expect(new SmsRouter({ links: [], routes: [] }).choose(message, states)).toEqual({
      route: null,
      linkId: null,
      isDetour: false,
    });
  });

  it.each([
    [{ senders: ['Shop'] }, 'own'],
    [{ senders: ['Other'] }, 'rest'],
    [{ accountIds: ['one'] }, 'own'],
    [{ accountIds: ['two'] }, 'rest'],
  ])('with a route for %j chooses %s', (limits, expected) => {
    const router = new SmsRouter({ links: [link('a')], routes: [route('own', 1, limits), route('rest', 2)] });
    expect(router.choose(message, new Map([['a', working()]])).route?.id).toBe(expected);
  });

  it.each([
    ['weighted', 0.2, 'a'],
    ['weighted', 0.3, 'b'],
    ['least-outstanding', 0, 'b'],
    ['cheapest', 0, 'a'],
    ['order', 0, 'a'],
  ] as const)('chooses a link by %s (%s)', (choice, drawn, expected) => {
    const links = [link('a', { cost: 1 }), link('b', { cost: 2 })];
    const router = new SmsRouter({ links, routes: [route('r', 1, { choice, links: both })] }, () => drawn);
    const states = new Map([
      ['a', working(10)],
      ['b', working(20)],
    ]);
    expect(router.choose(message, states).linkId).toBe(expected);
    expect(router.choose({ ...message, avoidLinkId: expected }, states).linkId).not.toBe(expected);
  });

  it('moves a message to the next working route when its only link fails repeatedly', () => {
    const routes = [route('first', 1), route('second', 2, { links: [{ linkId: 'b', weight: 1 }] })];
    const router = new SmsRouter({ links: [link('a'), link('b')], routes });
    const way = (attempts: number, well: string[]) =>
      router.choose({ ...message, avoidLinkId: 'a', attempts }, new Map(well.map((id) => [id, working()]))).linkId;
    expect([way(2, ['a', 'b']), way(3, ['a', 'b']), way(3, ['a'])]).toEqual(['a', 'b', 'a']);
  });

  it('finds the same route by prefixes as by checking each route', async () => {
    const prefix = constantFrom('4', '44', '447', '4477', '49', '1');
    const routes = array(
      record({ prefixes: subarray(['4', '44', '447', '49', '1']), order: integer({ min: 0, max: 5 }) }),
    );
    await assert(
      property(routes, prefix, (all, beginning) => {
        const list = all.map(({ prefixes, order }, place) =>
          route(String(place).padStart(3, '0'), order, { prefixes }),
        );
        const to = `${beginning}00900123`;
        const expected = [...list]
          .sort((one, other) => one.order - other.order || one.id.localeCompare(other.id))
          .find(({ prefixes }) => prefixes.length === 0 || prefixes.some((one) => to.startsWith(one)));
        const router = new SmsRouter({ links: [link('a')], routes: list });
        expect(router.choose({ ...message, to }, new Map([['a', working()]])).route).toBe(expected ?? null);
      }),
      { seed: 7 },
    );
  });
});

describe(standingsOf.name, () => {
  const gateways = ['n1', 'n2', 'n3'].map((machineId) => ({ machineId, name: machineId }));

  it('follows the order of the nodes, unless an admin chose a node', () => {
    const standings = (more: Partial<SmsLink>): string[] => [...standingsOf(link('a', more), gateways).keys()];
    expect(standings({ nodeIds: ['n2', 'gone', 'n1'] })).toEqual(['n2', 'n1']);
    expect(standings({ nodeIds: ['n2', 'n1'], heldBy: 'n3' })).toEqual(['n3', 'n2', 'n1']);
    expect(standings({ nodeIds: ['n2', 'n1'], takeover: 'manual' })).toEqual(['n2']);
  });

  it('spreads links that name no nodes, and moves few of them when a node leaves', () => {
    const ids = Array.from({ length: 300 }, (_, place) => `link-${place}`);
    const holders = (nodes: typeof gateways): (string | undefined)[] =>
      ids.map((id) => [...standingsOf(link(id), nodes).keys()][0]);
    const all = holders(gateways);
    for (const { machineId } of gateways) expect(all.filter((one) => one === machineId).length).toBeGreaterThan(60);
    const fewer = holders(gateways.slice(0, 2));
    expect(fewer.filter((one, place) => one !== all[place] && all[place] !== 'n3')).toEqual([]);
  });
});
