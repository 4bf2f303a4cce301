import { expect, it } from 'vitest';
import { PURGE_PEERS_MAX } from '#libs/contracts';
import { choosePurgePeers } from './purge-peers.js';

const createMachines = (count: number) =>
  Array.from({ length: count + 1 }, (_, index) => ({
    id: String(index).padStart(3, '0'),
    roles: [index === count ? ('director' as const) : ('app-server' as const)],
    agentPort: 7480,
  }));

it.each([1, 2, 5, 9, 100])('leads a purge to all of %i app servers that are up while three are down', (count) => {
  const machines = createMachines(count);
  const servers = machines.slice(0, count);
  const peersOf = new Map(servers.map((one) => [one.id, choosePurgePeers(one, machines, () => ['192.0.2.1'])]));
  const up = servers.map(({ id }) => id).filter((id) => !['001', '002', '003'].includes(id));
  let reached = ['000'];
  for (let hop = 0; hop < 6; hop += 1)
    reached = up.filter(
      (id) => reached.includes(id) || peersOf.get(id)?.some(({ machineId }) => reached.includes(machineId)),
    );
  expect(reached).toEqual(up);
  for (const [id, peers] of peersOf) {
    expect(peers.length).toBeLessThanOrEqual(PURGE_PEERS_MAX);
    expect(peers.filter(({ machineId }) => machineId === id || !peersOf.has(machineId))).toEqual([]);
  }
});
