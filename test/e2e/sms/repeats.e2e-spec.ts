import 'reflect-metadata';
import { Logger } from '@nestjs/common';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { ulid } from 'ulid';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { smsGatewayFile } from '#libs/contracts';
import { freePort } from '#libs/testing';
import { Gateway } from '../../../apps/sms-gateway/src/gateway.js';
import { SmppListener } from '../../../apps/sms-gateway/src/smpp/smpp-listener.js';
import { Spool } from '../../../apps/sms-gateway/src/spool/spool.js';
import { ask } from './harness/sms-api.js';
import { linkTo, SmsCluster } from './harness/sms-cluster.js';

const SOON = { timeout: 60_000, interval: 100 };
type Name = 'one' | 'two';

async function createCluster() {
  Logger.overrideLogger(['error', 'fatal']);
  const cluster = await SmsCluster.start({ links: [linkTo({ kind: 'loopback', delayMs: 0 })] });
  const ports = { one: await freePort(), two: await freePort() };
  const files = {
    one: await cluster.join('one', { http: ports.one }),
    two: await cluster.join('two', { http: ports.two }),
  };
  const running = new Map<Name, Gateway>();
  onTestFinished(async () => {
    await Promise.all([...running.values()].map((gateway) => gateway.stop()));
    await cluster.stop();
  });
  const start = async (name: Name): Promise<void> => {
    const gateway = new Gateway(files[name]);
    running.set(name, gateway);
    await gateway.start(false);
    await expect.poll(async () => (await ask(ports[name], 'GET', '/health')).status, SOON).toBe(200);
  };
  const stop = async (name: Name): Promise<void> => {
    await running.get(name)?.stop();
    running.delete(name);
  };
  /** Sends the same request each time, and returns the id in the answer. */
  const post = async (name: Name): Promise<unknown> => {
    const message = { to: '+447700900123', text: 'Your code is 1234.' };
    return (await ask(ports[name], 'POST', '/messages', message, { 'idempotency-key': 'login' })).body['id'];
  };
  /** The status is 404 with the journal, and 503 without it. */
  const waitForLookup = (name: Name, status: number) =>
    expect.poll(async () => (await ask(ports[name], 'GET', `/messages/${ulid()}`)).status, SOON).toBe(status);
  const sendFromSpool = async (name: Name): Promise<unknown> => {
    await waitForLookup(name, 503);
    const id = await post(name);
    const readState = async () => (await ask(ports[name], 'GET', `/messages/${String(id)}`)).body['state'];
    await expect.poll(readState, SOON).toMatch(/sent|delivered/);
    return id;
  };
  const expectOnly = (id: unknown) =>
    expect
      .poll(async () => (await cluster.pool.query<object>('SELECT id FROM sms.message')).rows, SOON)
      .toEqual([{ id }]);
  /** Waits until this many gateways report to the journal that they reach the other one. */
  const waitForPeers = (count: number) => {
    const sql = `SELECT FROM sms.gateway WHERE status -> 'unreachableIds' = '[]'`;
    return expect.poll(async () => (await cluster.pool.query(sql)).rowCount, SOON).toBe(count);
  };
  const spoolOf = (name: Name): string => `${dirname(files[name])}/spool/${cluster.machineId(name)}`;
  return { cluster, ports, files, start, stop, post, waitForLookup, waitForPeers, sendFromSpool, expectOnly, spoolOf };
}

describe('a gateway that starts', () => {
  it('recognizes the repeat of a spooled message from its first answer on', async () => {
    const { cluster, start, stop, post, sendFromSpool, expectOnly } = await createCluster();
    await cluster.closeJournal();
    await start('one');
    const id = await sendFromSpool('one');
    await stop('one');
    await cluster.openJournal();
    const started = start('one');
    const answers: unknown[] = [];
    while (answers.length < 20)
      await post('one').then(
        (answer) => answers.push(answer),
        () => undefined,
      );
    await started;
    expect(new Set(answers)).toEqual(new Set([id]));
    await expectOnly(id);
  });

  it('opens its ports only after its spool', async () => {
    const { ports, start } = await createCluster();
    const answers: unknown[] = [];
    const spy = vi.spyOn(Spool.prototype, 'open').mockImplementationOnce(async function (this: Spool) {
      spy.mockRestore();
      await this.open();
      answers.push(await ask(ports.one, 'GET', '/health').catch(() => 'closed'));
    });
    await start('one');
    expect(answers).toEqual(['closed']);
  });

  it('leaves the spool alone if the node already runs a gateway', async () => {
    const { files, start, spoolOf } = await createCluster();
    await start('one');
    // A gateway that opens the spool removes a line that is still being written.
    await writeFile(`${spoolOf('one')}/deliveries.jsonl`, '["half');
    const second = new Gateway(files.one);
    onTestFinished(() => second.stop());
    await expect(second.start(false)).rejects.toThrow('already runs');
    expect(await readFile(`${spoolOf('one')}/deliveries.jsonl`, 'utf8')).toBe('["half');
  });

  it('serves with the journal if its spool cannot be opened', async () => {
    const { start, post, waitForLookup, expectOnly, spoolOf } = await createCluster();
    await mkdir(`${spoolOf('one')}/messages.jsonl`, { recursive: true });
    await start('one');
    await waitForLookup('one', 404);
    await expectOnly(await post('one'));
  });
});

describe('a repeat that reaches another gateway', () => {
  it('is recognized while the journal is down', async () => {
    const { cluster, start, post, waitForLookup, waitForPeers, sendFromSpool, expectOnly } = await createCluster();
    await Promise.all([start('one'), start('two')]);
    await waitForPeers(2);
    await cluster.closeJournal();
    await waitForLookup('two', 503);
    const id = await sendFromSpool('one');
    expect(await post('two')).toBe(id);
    await cluster.openJournal();
    await expectOnly(id);
  });

  it('is recognized by a gateway that has only just opened its first port', async () => {
    const { cluster, start, post, sendFromSpool, expectOnly } = await createCluster();
    await cluster.closeJournal();
    await start('one');
    const id = await sendFromSpool('one');
    const answers: unknown[] = [];
    const spy = vi.spyOn(SmppListener.prototype, 'listen');
    spy.mockImplementationOnce(async function (this: SmppListener, ...args) {
      spy.mockRestore();
      answers.push(await post('two'));
      return this.listen(...args);
    });
    await start('two');
    expect(answers).toEqual([id]);
    await cluster.openJournal();
    await expectOnly(id);
  });

  it('is recognized while only the gateway with the original lacks the journal', async () => {
    const { cluster, files, start, post, waitForLookup, sendFromSpool, expectOnly } = await createCluster();
    const { section, ...file } = smsGatewayFile.parse(JSON.parse(await readFile(files.one, 'utf8')));
    const journal = { ...section.journal, port: await freePort() };
    await writeFile(files.one, JSON.stringify({ ...file, section: { ...section, journal } }));
    await start('one');
    const id = await sendFromSpool('one');
    await start('two');
    await waitForLookup('two', 404);
    expect(await post('two')).toBe(id);
    await cluster.configure({});
    await expectOnly(id);
  });
});
