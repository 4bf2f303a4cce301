import 'reflect-metadata';
import { Logger } from '@nestjs/common';
import { createServer, type IncomingMessage, request } from 'node:http';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { Webhook } from 'standardwebhooks';
import { ulid } from 'ulid';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { Gateway } from '../../../apps/sms-gateway/src/gateway.js';
import { ask } from './harness/sms-api.js';
import { linkTo, SmsCluster } from './harness/sms-cluster.js';

const loopback = linkTo({ kind: 'loopback', delayMs: 0 });
let cluster: SmsCluster;
let gateway: Gateway;

beforeAll(async () => {
  Logger.overrideLogger(['error', 'fatal']);
  cluster = await SmsCluster.start({ links: [loopback] });
  await cluster.configure({ blockLists: [{ id: ulid(), name: 'complaints', entries: ['4477009009*'] }] });
  gateway = new Gateway(await cluster.join('one'));
  await gateway.start(false);
  await vi.waitFor(async () => expect((await ask(gateway.ports.http, 'GET', '/health')).status).toBe(200));
});

afterAll(async () => {
  await gateway.stop();
  await cluster.stop();
});

const call = (...[method, path, body, headers]: [string, string, unknown?, Record<string, string>?]) =>
  ask(gateway.ports.http, method, path, body, headers);

it('listens on every address, not only on localhost', async () => {
  expect((await fetch(`http://127.0.0.2:${gateway.ports.http}/health`)).status).toBe(200);
});

describe('the HTTP API of a gateway', () => {
  it('accepts a message and reports its outcome', async () => {
    const { status, body } = await call('POST', '/messages', { to: '07700 900123', text: 'Your code is 1234.' });
    expect([status, body]).toEqual([202, { id: expect.stringMatching(/^\w{26}$/) as string, parts: 1 }]);
    const read = () => call('GET', `/messages/${String(body['id'])}`);
    await expect.poll(async () => (await read()).body['state']).toBe('delivered');
    expect((await read()).body).toMatchObject({
      to: '447700900123',
      from: '',
      class: 'normal',
      history: [{ state: 'sending' }, { state: 'sent' }, { state: 'delivered' }],
    });
  });

  it('accepts many messages at once, and reports the invalid ones', async () => {
    const messages = [
      { to: '+447700900123', text: 'a' },
      { to: '4.4791E+11', text: 'b' },
      { to: '+447700900124', text: 'c' },
    ];
    const { status, body } = await call('POST', '/messages', { messages });
    expect(status).toBe(202);
    expect(body['messages']).toEqual([
      expect.objectContaining({ parts: 1 }),
      {
        problem: expect.objectContaining({
          code: 'invalid-input',
          detail: expect.stringContaining('spreadsheet') as string,
        }) as object,
      },
      expect.objectContaining({ parts: 1 }),
    ]);
  });

  it('names its limit when a body is too large', async () => {
    const headers = { 'content-type': 'application/json', 'content-length': 4 * 1024 * 1024 + 1 };
    const sent = request({ host: '127.0.0.1', port: gateway.ports.http, method: 'POST', path: '/messages', headers });
    sent.flushHeaders();
    const [answer] = (await once(sent, 'response')) as [IncomingMessage];
    expect(await json(answer)).toMatchObject({ status: 413, detail: expect.stringContaining('4 MiB') as string });
    sent.destroy();
  });

  it('refuses a body in Latin-1, and does not send damaged text', async () => {
    const answer = await fetch(`http://127.0.0.1:${gateway.ports.http}/messages`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: Buffer.from('{"text":"Grüße"}', 'latin1'),
    });
    expect(await answer.json()).toMatchObject({ status: 400, detail: 'The body is not valid UTF-8 at character 12.' });
  });

  it('refuses too many messages by their number, and lists at most 100 errors', async () => {
    const send = async (count: number): Promise<unknown> =>
      (await call('POST', '/messages', { messages: Array.from({ length: count }, () => ({})) })).body['errors'];
    expect(await send(1001)).toEqual([{ pointer: '/messages', message: 'must not be longer than 1000' }]);
    expect(await send(1000)).toHaveLength(100);
    const { body } = await call('POST', '/messages', { messages: Array.from({ length: 600_000 }, () => ({})) });
    expect(body['detail']).toBe('The body has more than 500000 values.');
  });

  it('answers the same key with the same message', async () => {
    const message = { to: '+447700900123', text: 'once' };
    const send = (text: string) => call('POST', '/messages', { ...message, text }, { 'idempotency-key': 'order-7' });
    const [first, again, other] = [await send('once'), await send('once'), await send('twice')];
    expect(again.body).toEqual(first.body);
    expect([other.status, other.body['code']]).toEqual([422, 'idempotency-mismatch']);
  });

  it('holds a scheduled message, which can be cancelled until it is due', async () => {
    const sendAt = new Date(Date.now() + 3_600_000).toISOString();
    const { body } = await call('POST', '/messages', { to: '+447700900123', text: 'later', sendAt });
    const path = `/messages/${String(body['id'])}`;
    expect((await call('GET', path)).body['state']).toBe('queued');
    expect((await call('DELETE', path)).status).toBe(204);
    expect((await call('DELETE', path)).status).toBe(204);
    expect((await call('GET', path)).body['state']).toBe('cancelled');
  });

  it('sends a message when its time has come, and not before', async () => {
    const sendAt = new Date(Date.now() + 1500);
    const { body } = await call('POST', '/messages', { to: '+447700900123', text: 'soon', sendAt });
    const read = async () => (await call('GET', `/messages/${String(body['id'])}`)).body;
    await expect.poll(read).toMatchObject({ state: 'delivered' });
    const sent = ((await read())['history'] as { state: string; at: string }[]).find(({ state }) => state === 'sent');
    expect(Date.parse(sent?.at ?? '')).toBeGreaterThanOrEqual(sendAt.getTime());
  });

  it.each([
    ['POST', '/messages', { to: '+447700900123', text: '' }, 400, '/text'],
    ['POST', '/messages', { to: '+447700900123', text: 'a\0b' }, 400, '/text'],
    ['POST', '/messages', { to: '0044 (7700) 900 999', text: 'x' }, 403, '/to'],
    ['POST', '/messages', { to: '+447700900123' }, 400, '/text'],
    ['POST', '/messages', { to: '+447700900123', text: 'x', colour: 1 }, 400, '/colour'],
    ['POST', '/messages', { to: '+447700900123', text: 'x', from: 'much too long a name' }, 400, '/from'],
    ['GET', '/messages/01ARZ3NDEKTSV4RRFFQ69G5FAV', undefined, 404, undefined],
    ['POST', '/messages', { messages: [{ to: '+447700900123' }] }, 400, '/messages/0/text'],
    ['GET', '/nothing', undefined, 404, undefined],
  ])('refuses %s %s %j', async (method, path, body, status, pointer) => {
    const answer = await call(method, path, body);
    expect([answer.status, answer.headers.get('content-type')]).toEqual([
      status,
      'application/problem+json; charset=utf-8',
    ]);
    expect((answer.body['errors'] as { pointer: string }[] | undefined)?.[0]?.pointer).toBe(pointer);
  });

  it('delays a client that guesses passwords', async () => {
    const authorization = `Basic ${Buffer.from('shop:wrong').toString('base64')}`;
    const statuses: number[] = [];
    for (let attempt = 0; attempt < 7; attempt += 1) {
      statuses.push((await call('GET', '/messages/01ARZ3NDEKTSV4RRFFQ69G5FAV', undefined, { authorization })).status);
    }
    expect(statuses.slice(0, 5)).toEqual([401, 401, 401, 401, 401]);
    expect(statuses).toContain(429);
    expect((await call('GET', '/messages/01ARZ3NDEKTSV4RRFFQ69G5FAV')).status).toBe(404);
  });

  it('posts signed receipts until they are accepted', async () => {
    const secret = 'a secret of eight or more';
    const heard: unknown[] = [];
    let refusals = 0;
    const receiver = createServer((request, response) => {
      let text = '';
      request.on('data', (chunk) => (text += String(chunk)));
      request.on('end', () => {
        heard.push(new Webhook(secret, { format: 'raw' }).verify(text, request.headers as Record<string, string>));
        response.writeHead(refusals === 0 ? 500 : 204).end();
        refusals += 1;
      });
    }).listen(0, '127.0.0.1');
    await once(receiver, 'listening');
    const url = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}/`;
    const [account] = cluster.section.accounts;
    await cluster.configure({ accounts: account === undefined ? [] : [{ ...account, callback: { url, secret } }] });
    try {
      await expect
        .poll(async () => {
          await call('POST', '/messages', { to: '+447700900123', text: 'tell me' });
          return heard.length;
        })
        .toBeGreaterThan(1);
      expect(heard[0]).toMatchObject({ kind: 'receipt', to: '447700900123', state: 'delivered' });
      expect(heard[0]).not.toHaveProperty('providerFailure');
    } finally {
      receiver.close();
    }
  });
});
