import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, it, vi } from 'vitest';
import type { RoleCandidate, WriterRole } from '#libs/contracts';
import type { RoleDriver, Term } from '#libs/redundancy';
import { FakeClock } from '../../testing/fake-clock.js';
import { SegmentChecks, type SegmentChecksOptions } from './segment-checks.js';

const [LAN, CABLE, GATEWAY, ALIAS] = ['10.0.0.2', '10.0.1.2', '10.0.0.254', '10.0.0.50'];
const ROLE = { addresses: [{ address: ALIAS }], candidates: [{ machineId: 'a' }] } as WriterRole;
const READY = { standBy: () => Promise.resolve(null) } as unknown as RoleDriver;
const WELL = {
  links: [0, 1],
  pings: [LAN, CABLE],
  neighbours: [] as string[],
  epoch: 4,
  withoutLink: [] as string[],
  gatewayDevice: 'eth0',
  witnesses: [] as string[],
};

function createChecks(fault: Partial<typeof WELL>, clock = new FakeClock()) {
  const { links, pings, neighbours, withoutLink, gatewayDevice, witnesses } = { ...WELL, ...fault };
  return new SegmentChecks({
    network: {
      probeNeighbour: (address) => Promise.resolve(neighbours.includes(address) ? '02:00:00:00:00:07' : null),
      routeTo: () => Promise.resolve({ device: gatewayDevice, via: GATEWAY, source: null }),
    },
    baseAddresses: () =>
      links.map((at) => ({ device: `eth${at}`, address: `10.0.${at}.1`, prefixLength: 24, mac: null })),
    heartbeats: () =>
      [LAN, CABLE, ...witnesses].map((address) => ({
        machineId: witnesses.includes(address) ? 'w' : 'b',
        address,
        kind: 'icmp',
        isHeard: pings.includes(address),
        since: '',
      })),
    isSilent: () => Promise.resolve(false),
    machineId: () => 'a',
    nodesWithoutLink: () => withoutLink,
    isAssigned: () => false,
    repairAddresses: () => Promise.resolve(),
    clock,
  });
}

it.each<[string, Partial<typeof WELL>, string]>([
  ['all is well', {}, 'ready'],
  ['the heartbeat cable is cut', { pings: [LAN] }, 'ready'],
  ['the other machine is dead', { pings: [] }, 'ready'],
  ['a firewall drops pings', { pings: [CABLE], neighbours: [LAN] }, 'ready'],
  ["the other machine's port is dead", { pings: [CABLE], neighbours: [GATEWAY] }, 'ready'],
  ['its own port is dead', { pings: [CABLE] }, 'Nothing answers on eth0'],
  ['its only peer on that network reports no link', { pings: [CABLE], withoutLink: ['b'] }, 'ready'],
  ['its port has no link', { links: [1] }, 'No interface with a link'],
  ['the holder answers for the alias', { neighbours: [ALIAS] }, 'ready'],
  [
    'a stranger has the alias of a new role',
    { neighbours: [ALIAS], epoch: 0 },
    `(02:00:00:00:00:07) already uses ${ALIAS}`,
  ],
])('judges a candidate when %s', async (_when, fault, verdict) => {
  const { links, epoch } = { ...WELL, ...fault };
  const checks = createChecks(fault);
  const trouble = await checks.around(READY).standBy(ROLE, { holderId: null, epoch, record: null, isKnown: true });
  expect(trouble ?? 'ready').toContain(verdict);
  expect(checks.hasNoLink(ROLE)).toBe(!links.includes(0));
});

const MISSING = `The address ${ALIAS} is not on an interface with a link. See the agent's log for the cause.`;

it.each([
  { when: 'has its address', isPresent: true, repair: 'fails', trouble: null },
  { when: 'has lost its address, and can put it back', isPresent: false, repair: 'works', trouble: null },
  { when: 'has lost its address, and the repair changes nothing', isPresent: false, repair: 'idles', trouble: MISSING },
  { when: 'has lost its address, and the repair fails', isPresent: false, repair: 'fails', trouble: MISSING },
])('judges a holder that $when', async ({ isPresent, repair, trouble }) => {
  let isAssigned = isPresent;
  const checks = new SegmentChecks({
    network: { probeNeighbour: () => Promise.resolve(null), routeTo: () => Promise.resolve(null) },
    baseAddresses: () => [{ device: 'eth0', address: '10.0.0.1', prefixLength: 24, mac: null }],
    heartbeats: () => [],
    isSilent: () => Promise.resolve(false),
    machineId: () => 'a',
    nodesWithoutLink: () => [],
    isAssigned: () => isAssigned,
    repairAddresses: async () => {
      await nextTurn();
      if (repair === 'fails') throw new Error('No such device');
      isAssigned = repair === 'works';
    },
    clock: new FakeClock(),
  });
  const serving = { serve: () => Promise.resolve(null) } as unknown as RoleDriver;
  expect(await checks.around(serving).serve(ROLE, {} as Term)).toBe(trouble);
});

it.each([
  ['is silent', [], 1],
  ['answers on one cable', [CABLE], 0],
])('drops a standby without a lease only if it is dead: it %s', async (_case, pings: string[], drops) => {
  const dropStandby = vi.fn(() => Promise.resolve());
  const isSilent = (addresses: readonly string[]) => Promise.resolve(!addresses.some((one) => pings.includes(one)));
  const driver = new SegmentChecks({ isSilent } as SegmentChecksOptions).around({ ...READY, dropStandby });
  await driver.dropStandby?.(ROLE, { addresses: [LAN, CABLE] } as RoleCandidate);
  expect(dropStandby).toHaveBeenCalledTimes(drops);
});

it('keeps the record for three leases while the port is dead, so that the standby can take over', async () => {
  const [clock, role] = [new FakeClock(), { ...ROLE, leaseSeconds: 3 }];
  let hasLink = true;
  const baseAddresses = () => (hasLink ? [{ device: 'eth0', address: '10.0.0.1', prefixLength: 24, mac: null }] : []);
  const options = { clock, baseAddresses, heartbeats: () => [], nodesWithoutLink: () => [], isAssigned: () => true };
  const [activate, serve] = [vi.fn<RoleDriver['activate']>(), vi.fn<RoleDriver['serve']>()];
  const driver = new SegmentChecks(options as unknown as SegmentChecksOptions).around({ ...READY, activate, serve });
  const writeRecord = vi.fn<Term['writeRecord']>();
  const term = { writeRecord } as unknown as Term;
  await driver.activate(role, term);
  await driver.serve(role, term);
  const guarded = activate.mock.lastCall?.[1];
  expect(serve.mock.lastCall?.[1]).toBe(guarded);

  const refusals: string[] = [];
  for (const [second, isLinked] of [true, false, false, false, true, false].entries()) {
    hasLink = isLinked;
    await guarded?.writeRecord(`at ${second * 5}`).catch((error: unknown) => refusals.push(String(error)));
    clock.pass(5000);
  }
  expect(writeRecord.mock.calls.flat()).toEqual(['at 0', 'at 15', 'at 20']);
  expect(refusals[0]).toContain('Check the cable');
});

it.each<[string, Partial<typeof WELL>, boolean]>([
  ['its own port has just died, and no heartbeat has noticed yet', {}, false],
  ["the standby's port has just died", { neighbours: [GATEWAY] }, true],
  ['no third host could show whose port is dead', { pings: [CABLE], gatewayDevice: 'eth1' }, true],
  ['the witness is silent too', { pings: [CABLE], gatewayDevice: 'eth1', witnesses: ['10.0.0.3'] }, false],
  ['the standby is dead', { pings: [] }, true],
  ['the standby is heard only in the network of the role', { pings: [LAN] }, true],
])('lets a holder write the record, or not, when %s', async (_when, fault, isWritten) => {
  const activate: RoleDriver['activate'] = (_role, term) => term.writeRecord('without the standby');
  const writeRecord = vi.fn<Term['writeRecord']>();
  const driver = createChecks(fault).around({ ...READY, activate });
  await Promise.allSettled([driver.activate({ ...ROLE, leaseSeconds: 3 }, { writeRecord } as unknown as Term)]);
  expect(writeRecord).toHaveBeenCalledTimes(Number(isWritten));
});

it('writes the record in the end if the network passes pings, but no neighbour probes', async () => {
  const [clock, role] = [new FakeClock(), { ...ROLE, leaseSeconds: 3 }];
  const serve: RoleDriver['serve'] = (_role, term) => term.writeRecord('alone').then(() => null, String);
  const checks = createChecks({}, clock);
  const [driver, writeRecord] = [checks.around({ ...READY, serve }), vi.fn<Term['writeRecord']>()];
  const term = { writeRecord } as unknown as Term;
  for (let second = 0; second < 10; second++) {
    await driver.serve(role, term);
    clock.pass(1000);
  }
  expect(writeRecord).toHaveBeenCalledOnce();
});
