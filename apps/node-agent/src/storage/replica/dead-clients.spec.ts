import { describe, expect, it, vi } from 'vitest';
import type { KeptStore } from '#libs/contracts';
import type { NfsClient } from '#libs/storage';
import { DeadClients, type LostHolder } from './dead-clients.js';

const [FLOATING, HOLDER, CABLE, STANDBY, THIRD] = ['10.0.0.6', '10.0.0.11', '10.9.0.1', '10.0.0.12', '10.0.0.13'];
const STORE = {
  name: 'main',
  floatingAddress: FLOATING,
  clients: [FLOATING, HOLDER, STANDBY, THIRD].map((address) => ({ address, isStore: false })),
} as KeptStore;
const LOST: LostHolder = { machineId: 'holder', addresses: [HOLDER, CABLE] };
const client = (name: string, address: string, silentSeconds = 1): NfsClient => ({ name, address, silentSeconds });
const PAIR = [client('holder', FLOATING), client('standby', STANDBY)];

function createNode(listed: readonly NfsClient[], reachable: readonly string[] = [STANDBY]) {
  const store = { note: null as string | null, deleted: [] as readonly string[], writes: 0 };
  const log = { info: vi.fn(), warn: vi.fn() };
  const deadClients = new DeadClients({
    clients: {
      list: () => listed,
      isInGracePeriod: () => false,
      readNote: () => Promise.resolve(store.note),
      writeNote: (_store, note) => Promise.resolve(void Object.assign(store, { note, writes: store.writes + 1 })),
      prepareRecords: (_store, names) => Promise.resolve(void (store.deleted = names)),
    },
    isSilent: (addresses) => Promise.resolve(!addresses.some((address) => reachable.includes(address))),
    log,
  });
  return { store, log, deadClients };
}

describe('the clients that a new holder does not wait for', () => {
  it.each<[string, readonly NfsClient[], LostHolder | null, readonly string[], readonly string[]]>([
    ['a dead holder', PAIR, LOST, [], ['holder']],
    ['a dead holder that had mounted from its own address', [client('old-name', HOLDER)], LOST, [], ['old-name']],
    ['a holder that answers only on the replication cable', PAIR, LOST, [CABLE], ['holder']],
    ['no holder that has handed the store over', PAIR, null, [], []],
    ['no holder that has lost only its agent', PAIR, LOST, [HOLDER], []],
    ['no node that wrote the note before the dead one held the store', PAIR, { ...LOST, machineId: 'other' }, [], []],
    ['a node that died earlier', [...PAIR, client('third', THIRD, 16)], LOST, [], ['holder', 'third']],
    ['a node that died before a handover', [...PAIR, client('third', THIRD, 16)], null, [], ['third']],
    ['no silent node that has just returned', [client('third', THIRD, 16)], null, [THIRD], []],
    ['no node that only ignores pings', [client('third', THIRD)], LOST, [], []],
    ['no name that a living node shares', [client('twin', FLOATING), client('twin', STANDBY)], LOST, [], []],
  ])('are %s', async (_case, listed, lostHolder, reachable, names) => {
    const { store, deadClients } = createNode(listed, reachable);
    await deadClients.updateNote(STORE, 'holder');
    await deadClients.prepareDeletion(STORE, lostHolder)();
    expect(store.deleted).toEqual(names);
  });

  it.each([
    ['the former holder has left no note', null, 0],
    ['the note is damaged', '{"holderId"', 1],
  ])('are none if %s', async (_case, note, warnings) => {
    const { store, log, deadClients } = createNode(PAIR);
    store.note = note;
    await deadClients.prepareDeletion(STORE, LOST)();
    expect(store.deleted).toEqual([]);
    expect(log.warn).toHaveBeenCalledTimes(warnings);
  });
});

it('writes an unchanged note once in each term', async () => {
  const { store, deadClients } = createNode(PAIR);
  for (let round = 0; round < 3; round += 1) await deadClients.updateNote(STORE, 'holder');
  expect(store.writes).toBe(1);
  await deadClients.prepareDeletion(STORE, null)();
  await deadClients.updateNote(STORE, 'holder');
  expect(store.writes).toBe(2);
});
