import 'reflect-metadata';
import { Logger } from '@nestjs/common';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer as createListener } from 'node:net';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { SmsLink } from '#libs/contracts';
import { freePort } from '#libs/testing';
import { COMMANDS } from '#libs/smpp';
import { Gateway } from '../../../apps/sms-gateway/src/gateway.js';
import { Capture, dissect } from './harness/capture.js';
import { Kannel } from '../../shared/servers/kannel.js';
import { Provider } from './harness/provider.js';
import { ask } from './harness/sms-api.js';
import { linkTo, PASSWORD, SmsCluster } from './harness/sms-cluster.js';
import { WebRecorder } from './harness/web-recorder.js';

const PHONE = '447700900123';
/** Kannel's SMPP server requires a connection to this local port. */
const BEARERBOX_PORT = 13_001;
const endings: (() => unknown)[] = [];
let provider: Provider;

function kept<Part extends { stop(): unknown }>(part: Part): Part {
  endings.unshift(() => part.stop());
  return part;
}

async function gatewayTo(
  transport: SmsLink['transport'],
  http = 0,
): Promise<{ cluster: SmsCluster; gateway: Gateway }> {
  const cluster = kept(await SmsCluster.start({ links: [linkTo(transport, { name: 'out' })] }));
  const gateway = kept(new Gateway(await cluster.join('one', { http })));
  await gateway.start(false);
  await expect.poll(async () => (await ask(gateway.ports.http, 'GET', '/health')).status).toBe(200);
  return { cluster, gateway };
}

const texts = (): string[] => provider.sent.map(({ text }) => text).sort();

beforeEach(async () => {
  Logger.overrideLogger(['error', 'fatal']);
  provider = kept(await new Provider().start());
});

afterEach(async () => {
  for (const end of endings.splice(0)) await end();
});

describe("Debian's Kannel", () => {
  it('as a client sends texts and gets receipts and replies, in PDUs that tshark accepts', async () => {
    const capture = kept(new Capture());
    const application = kept(await new WebRecorder().start());
    const url = `${application.url}/`;
    const { cluster, gateway } = await gatewayTo(provider.transport(10, { port: await capture.before(provider.port) }));
    const account = { systemId: 'shop', password: PASSWORD, repliesUrl: `${url}?from=%p&text=%a` };
    const kannel = kept(await Kannel.start(await capture.before(gateway.ports.smpp), account));
    const send = async (text: string, more: Record<string, string> = {}): Promise<void> => {
      const query = new URLSearchParams({ from: '447700900000', to: `+${PHONE}`, text, charset: 'UTF-8', ...more });
      expect((await fetch(`${kannel.url}&${query.toString()}`)).status).toBe(202);
    };

    // Kannel's codes for the outcome of a message: 1 means delivered, and 2 means failed.
    for (const [state, ended] of [
      ['DELIVRD', '1'],
      ['UNDELIV', '2'],
    ] as const) {
      await send(state, { 'dlr-mask': '3', 'dlr-url': `${url}?of=${state}&ended=%d` });
      await expect.poll(texts).toEqual([state]);
      for (const sent of provider.sent.splice(0)) provider.receipt(sent, state);
      await expect.poll(() => application.queriesTo('/')).toContainEqual({ of: state, ended });
    }

    const [signs, unicode, first, second] = ['Grüße: 5 € @ {shop}', 'Привет 😀', 'a'.repeat(153), 'b'.repeat(40)];
    await send(signs, { validity: '30' });
    await send(unicode, { coding: '2' });
    await send(first + second);
    await expect.poll(texts).toEqual([signs, unicode, first, second].sort());
    await expect.poll(() => cluster.states()).toEqual({ delivered: 1, failed: 1, sent: 4 });

    expect(await provider.phone(PHONE, 'Yes please')).toBe(0);
    await expect.poll(() => application.queriesTo('/')).toContainEqual({ from: `+${PHONE}`, text: 'Yes please' });

    const pdus = [...capture.pdus];
    const read = await dissect(pdus);
    expect(read).toMatchObject(pdus.map((pdu) => ({ command: pdu.readUInt32BE(4), complaint: '' })));
    expect(read.filter(({ command }) => command === COMMANDS.submit_sm)).toHaveLength(12);
  });

  it('as an SMPP provider accepts texts from a transmitter, and delivers replies to a receiver', async () => {
    const bearerbox = createListener((socket) => socket.on('error', () => undefined).resume());
    await once(bearerbox.listen(BEARERBOX_PORT, '127.0.0.1'), 'listening');
    endings.unshift(() => bearerbox.close());
    const port = await freePort();
    const server = spawn('/usr/lib/kannel/test/drive_smpp', ['-v', '0', '-p', String(port), '-m', '3']);
    await once(server, 'spawn');
    endings.unshift(() => server.kill('SIGKILL'));
    let log = '';
    server.stderr.on('data', (chunk: Buffer) => (log += chunk.toString()));
    const { cluster, gateway } = await gatewayTo(provider.transport(10, { port, mode: 'transmitter-and-receiver' }));
    await ask(gateway.ports.http, 'POST', '/messages', { to: `+${PHONE}`, from: 'Shop', text: 'Hello Kannel' });
    await expect.poll(() => log).toContain('short_message = <Hello Kannel>');
    await expect.poll(() => cluster.states()).toEqual({ sent: 1 });
    const replies = async () => (await cluster.pool.query<object>('SELECT body FROM sms.received ORDER BY 1')).rows;
    await expect.poll(replies).toEqual([{ body: '1' }, { body: '2' }, { body: '3' }]);
  });

  it('as an HTTP provider accepts texts with any characters, and reports their receipts', async () => {
    const kannel = kept(await Kannel.start(provider.port));
    await expect.poll(() => provider.binds).toBe(1);
    const port = await freePort();
    const back = `${encodeURIComponent(`http://127.0.0.1:${port}/receipts/out/a-key?state=%d&id=`)}{id}`;
    const url = `${kannel.url}&charset=UTF-8&coding=2&from={from}&to={to}&text={text}&dlr-mask=3&dlr-url=${back}`;
    const { cluster, gateway } = await gatewayTo(
      {
        kind: 'http',
        method: 'GET',
        url,
        headers: [],
        body: '',
        idPointer: null,
        window: 5,
        receipts: { idField: 'id', stateField: 'state', delivered: ['1'], failed: ['2'], expired: [] },
        receiptKey: 'a-key',
      },
      port,
    );
    const lists = [['1+1=2 & 100%?', 'Привет 😀', 'NULL', ' {a,b} '], ['"quoted" \\ and\nmore']];
    for (const list of lists) {
      const messages = list.map((text) => ({ to: `+${PHONE}`, from: 'Shop', text }));
      expect((await ask(gateway.ports.http, 'POST', '/messages', { messages })).status).toBe(202);
    }
    const all = lists.flat().sort();
    await expect.poll(texts).toEqual(all);
    await expect.poll(() => cluster.states()).toEqual({ sent: all.length });
    const { rows } = await cluster.pool.query<{ body: string }>('SELECT body FROM sms.message');
    expect(rows.map(({ body }) => body).sort()).toEqual(all);
    for (const sent of provider.sent) provider.receipt(sent, sent.text === 'NULL' ? 'UNDELIV' : 'DELIVRD');
    await expect.poll(() => cluster.states()).toEqual({ delivered: all.length - 1, failed: 1 });
  });
});
