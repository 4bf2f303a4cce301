import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { JournalUnavailable } from '../journal/journal-client.js';
import type { NewMessage } from '../journal/new-message.js';
import { MessageStore } from './message-store.js';
import { Spool } from './spool.js';

const ORDER: NewMessage = {
  id: 'first',
  accountId: 'shop',
  class: 'normal',
  from: 'SHOP',
  to: '447700900123',
  text: 'Your order has shipped.',
  encoding: 'gsm7',
  part: null,
  parts: 1,
  validForMs: 600_000,
  via: 'http',
  doubt: 'await-receipt',
  dueInMs: 0,
  tells: [],
  key: { text: 'order-17', validForMs: 600_000 },
};

let directory: string;

beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'dtest-spool-'));
  return () => rm(directory, { recursive: true });
});

const refuse = () => Promise.reject(new JournalUnavailable('the manager is down'));

/** A gateway that has just started without its journal. */
async function startGateway(path = directory) {
  const spool = new Spool({
    directory: () => path,
    limits: () => ({ mostMessages: 10 }),
    onQueued: () => undefined,
    complain: () => undefined,
  });
  onTestFinished(() => spool.close());
  await spool.open();
  return { spool, store: new MessageStore({ request: refuse, runUnlessDown: refuse }, spool) };
}

async function restartWithOrder() {
  const { spool } = await startGateway();
  await spool.accept(ORDER, null, null);
  await spool.close();
  return startGateway();
}

it('keeps a repeat from the journal while its original is still being written', async () => {
  const { spool } = await startGateway();
  const written = spool.accept(ORDER, null, null);
  expect(spool.hasUnmergedOriginal({ ...ORDER, id: 'retry' })).toBe(true);
  await written;
});

describe('the first request after a start', () => {
  it('stores its message, and raises no alarm', async () => {
    const { spool } = await startGateway();
    await spool.accept(ORDER, null, null);
    expect(spool.messages.get(ORDER.id)).toMatchObject({ state: 'queued' });
    expect(spool.fault).toBeNull();
  });

  it('stores what a provider delivers', async () => {
    const { spool, store } = await startGateway();
    await store.storeDelivery({ verb: 'receipts', receipts: [] });
    expect(spool.deliveries.size).toBe(1);
  });

  it('is recognized as the retry of a message from before the restart', async () => {
    const { spool } = await restartWithOrder();
    const answer = await spool.accept({ ...ORDER, id: 'retry' }, null, null);
    expect(answer).toEqual({ id: 'retry', is: 'known', as: ORDER.id });
  });

  it('finds and cancels a message from before the restart', async () => {
    const { store } = await restartWithOrder();
    const [found, isCancelled] = await Promise.all([store.find('shop', ORDER.id), store.cancel('shop', ORDER.id)]);
    expect(found).toMatchObject({ id: ORDER.id });
    expect(isCancelled).toBe(true);
  });

  it('is refused with the cause if the spool cannot be opened', async () => {
    const { spool } = await startGateway('/dev/null/spool');
    await expect(spool.accept(ORDER, null, null)).rejects.toThrow('ENOTDIR');
  });
});
