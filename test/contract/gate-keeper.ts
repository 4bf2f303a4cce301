/**
 * Operates the real gate of the network namespace that it runs in. Each line of its input is answered with a line.
 *
 * usage: node gate-keeper.js <lifetime in ms> <address/length>…
 */
import { createInterface } from 'node:readline';
import { mock } from 'node:test';
import { KernelGate, LinuxNetwork, SpawnRunner, WatchedTables } from '#libs/host';
import { roleMacOf } from '#libs/net';

const [lifetimeMs, ...texts] = process.argv.slice(2);
const addresses = texts.map((text) => {
  const [address = '', length] = text.split('/');
  return { address, prefixLength: Number(length) };
});
const network = new LinuxNetwork(new SpawnRunner());
const gate = new KernelGate(network, new SpawnRunner(), () => 'eth0', Number(lifetimeMs));

/** Each new opening time renews the addresses. The first renewals and the link's own events may cause a read. */
async function renewQuietly(): Promise<void> {
  for (let round = 1; round <= 10; round++) {
    const before = await network.observe([]);
    gate.open(addresses, round * 1_000_000);
    await gate.repair();
    if ((await network.observe([])).addresses === before.addresses) return;
  }
  throw new Error('Every renewal made the gate read the network again.');
}

/** Allows a few listings, because the gate also compares its tables whenever the kernel reports a network change. */
async function renewWithoutListing(): Promise<void> {
  const listings = mock.method(WatchedTables.prototype as unknown as { list(): unknown }, 'list');
  for (let round = 1; round <= 50; round++) {
    gate.open(addresses, 300_000);
    await gate.repair();
  }
  const count = listings.mock.callCount();
  listings.mock.restore();
  if (count > 10) throw new Error(`The gate listed its tables ${count} times.`);
}

/** Leaves the gate as a pause of the machine would: its time is over by the wall clock, but not by the kernel's ticks. */
function openBeforePause(forMs: number): void {
  const nowMs = Date.now();
  const clock = mock.method(Date, 'now', () => nowMs - forMs - 1000);
  gate.open(addresses, forMs);
  clock.mock.restore();
}

const ORDERS: Readonly<Record<string, (ms: number) => unknown>> = {
  guard: () => gate.guard(addresses),
  'guard-with-mac': () =>
    gate.guard(
      addresses.map((one) => (one.address.includes(':') ? one : { ...one, virtualMac: roleMacOf(one.address) })),
    ),
  carry: () => gate.carry(addresses),
  open: (ms) => gate.open(addresses, ms),
  'open-before-pause': openBeforePause,
  shut: () => gate.shut(addresses),
  repair: () => gate.repair(),
  withdraw: () => gate.withdraw(),
  'renew-quietly': renewQuietly,
  'renew-without-listing': renewWithoutListing,
  announce: () => gate.announce(addresses),
  // Simulates a repeated announcement that arrives after the gate has closed.
  insist: () => Promise.allSettled(addresses.map((one) => network.announce({ ...one, device: 'eth0' }))),
  inherit: () => gate.inherit(addresses.map(({ address }) => address)),
  end: () => gate.guard([]),
};

for await (const line of createInterface({ input: process.stdin })) {
  const [name = '', ms] = line.split(' ');
  const order = ORDERS[name];
  if (order === undefined) throw new Error(`There is no order ${name}`);
  await order(Number(ms));
  process.stdout.write('done\n');
}
