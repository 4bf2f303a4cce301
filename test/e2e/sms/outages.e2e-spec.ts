import 'reflect-metadata';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Logger } from '@nestjs/common';
import { beforeAll, describe, expect, it, type TestContext, vi } from 'vitest';
import { STATUS } from '#libs/smpp';
import { Gateway } from '../../../apps/sms-gateway/src/gateway.js';
import { Provider } from './harness/provider.js';
import { ask } from './harness/sms-api.js';
import { linkTo, SmsCluster } from './harness/sms-cluster.js';
import { SmppClient } from './harness/smpp-client.js';

const PHONE = '447700900123';
const LONG = { timeout: 90_000, interval: 250 };

/** A gateway with a provider, and a connection to its journal that can fail silently. */
async function rig({ onTestFinished }: TestContext) {
  const provider = await new Provider().start();
  const cluster = await SmsCluster.start({ links: [linkTo(provider.transport(10))] });
  const { journal } = cluster.section;
  const ends: Socket[] = [];
  const cable = createServer((near) => {
    const far = connect(journal.port, '127.0.0.1');
    ends.push(...[near, far].map((end) => end.on('error', () => undefined)));
    near.pipe(far).pipe(near);
  }).listen(0, '127.0.0.1');
  await once(cable, 'listening');
  await cluster.configure({ journal: { ...journal, port: (cable.address() as AddressInfo).port } });
  const gateway = new Gateway(await cluster.join('one'));
  onTestFinished(async () => {
    await gateway.stop();
    cable.close();
    for (const end of ends) end.destroy();
    await provider.stop();
    await cluster.stop();
  });
  await gateway.start(false);
  await vi.waitFor(() => expect(provider.binds).toBe(1), LONG);
  const { ports } = gateway;
  return {
    provider,
    cluster,
    ports,
    cutCable: () => ends.forEach((end) => end.unpipe()),
    texts: () => provider.sent.map(({ text }) => text).toSorted(),
    post: (message: object, headers: Record<string, string> = {}) =>
      ask(ports.http, 'POST', '/messages', { to: `+${PHONE}`, ...message }, headers),
    until: (states: object) => vi.waitFor(async () => expect(await cluster.states()).toEqual(states), LONG),
  };
}

beforeAll(() => Logger.overrideLogger(['fatal']));

// These tests spend most of their time waiting, so they run concurrently.
describe.concurrent('nothing that was accepted is lost', () => {
  it('when PostgreSQL is down for a minute, with messages in flight and in the queue', async (context) => {
    const { provider, cluster, ports, post, texts, until } = await rig(context);
    const client = await SmppClient.bind(ports.smpp);
    const accepted = Array.from({ length: 30 }, (_, place) => `before ${place}`);
    const posted = Promise.all(accepted.map(async (text) => (await post({ text })).status));
    const gone = posted.then(() => cluster.stores.postgres.stop());
    provider.answers = () => gone.then(() => provider.newId());
    expect(new Set(await posted)).toEqual(new Set([202]));
    await gone;
    for (const endMs = performance.now() + 60_000; performance.now() < endMs;) {
      await sleep(2000);
      const text = `away ${accepted.length}`;
      accepted.push(text, `${text} by SMPP`);
      expect((await post({ text })).status).toBe(202);
      const answer = await client.submit({ destination_addr: PHONE, short_message: `${text} by SMPP` });
      expect(answer.command_status).toBe(STATUS.ok);
      expect((await ask(ports.http, 'GET', '/health')).status).toBe(200);
    }
    await vi.waitFor(() => expect(texts()).toContain(accepted.at(-1)), LONG);
    await cluster.stores.postgres.start();
    await until({ sent: accepted.length });
    expect([texts(), provider.mostBinds, client.isOpen]).toEqual([accepted.toSorted(), 1, true]);
  });

  it('when a provider answers too late, or never', async (context) => {
    const { provider, post, texts, until } = await rig(context);
    const timedOut = until({ sent: 2, uncertain: 2 });
    const heard = new Set<string>();
    provider.answers = async ({ text }) => {
      const isFirst = !heard.has(text);
      heard.add(text);
      if (text === 'late') await timedOut;
      return text.startsWith('never') && isFirst ? null : provider.newId();
    };
    await post({ text: 'late', class: 'bulk', to: '+447700900124' });
    await post({ text: 'never, and held', class: 'bulk' });
    await post({ text: 'never, and sent again', class: 'normal' });
    await post({ text: 'at once' });
    await timedOut;
    await vi.waitFor(() => expect(texts()).toEqual(['at once', 'late', 'never, and sent again']));
    for (const sent of [...provider.sent, ...provider.sent]) provider.receipt(sent);
    await until({ delivered: 3, uncertain: 1 });
    expect(provider.sent).toHaveLength(3);
  });

  it('when the manager stops answering, and a client repeats its message with the same key', async (context) => {
    const { provider, cutCable, post, texts, until } = await rig(context);
    const send = async (): Promise<number> => (await post({ text: 'again' }, { 'idempotency-key': 'order-1' })).status;
    cutCable();
    expect([await send(), await send()]).toEqual([202, 202]);
    await until({ sent: 1 });
    expect([texts(), provider.mostBinds]).toEqual([['again'], 1]);
  });
});
