import 'reflect-metadata';
import { execFileSync } from 'node:child_process';
import { mkdir, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Logger } from '@nestjs/common';
import type pg from 'pg';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { Gateway } from '../../../apps/sms-gateway/src/gateway.js';
import { newCertificate } from './harness/certificate.js';
import { GatewayProcess } from './harness/gateway-process.js';
import { Provider } from './harness/provider.js';
import { ask } from './harness/sms-api.js';
import { linkTo, SmsCluster } from './harness/sms-cluster.js';

const DISK_BYTES = 100 * 1024 ** 2;
const DAY_MS = 86_400_000;
let cluster: SmsCluster;
let provider: Provider;
let owner: Gateway;

type Door = Pick<GatewayProcess, 'ports'>;
const post = ({ ports }: Door, text: string) => ask(ports.http, 'POST', '/messages', { to: '+447700900123', text });
const serving = ({ ports }: Door) =>
  vi.waitFor(async () => expect((await ask(ports.http, 'GET', '/health')).status).toBe(200));
const sent = (stem: string): string[] => provider.sent.map(({ text }) => text).filter((text) => text.startsWith(stem));

/** Makes PostgreSQL commit the next matching statement that finds rows, and drops its response. */
function loseAnswerOf(name: string): () => boolean {
  const pool: { query(statement: pg.QueryConfig, values?: unknown[]): Promise<pg.QueryResult> } = cluster.pool;
  const query = pool.query.bind(pool);
  let isLost = false;
  const spy = vi.spyOn(pool, 'query').mockImplementation(async (statement, values) => {
    const result = await query(statement, values);
    if (isLost || statement.name?.startsWith(name) !== true || result.rowCount === 0) return result;
    isLost = true;
    throw new Error('Connection terminated unexpectedly');
  });
  onTestFinished(() => spy.mockRestore());
  return () => isLost;
}

beforeAll(async () => {
  Logger.overrideLogger(['fatal']);
  provider = await new Provider().start();
  const link = linkTo(provider.transport(10));
  cluster = await SmsCluster.start({ links: [link] });
  const file = await cluster.join('owner');
  await cluster.configure({ links: [{ ...link, nodeIds: [cluster.machineId('owner')] }] });
  owner = new Gateway(file);
  await owner.start(false);
  await serving(owner);
});
afterAll(async () => {
  await owner.stop();
  await provider.stop();
  await cluster.stop();
});

describe('an accepted message reaches the provider', () => {
  it('once, when the gateway that accepted it is killed and another gateway has the link', async () => {
    const other = await GatewayProcess.start(await cluster.join('other'));
    onTestFinished(() => other.end('SIGKILL'));
    await serving(other);
    const texts = Array.from({ length: 50 }, (_, place) => `killed ${place}`);
    const posted = Promise.all(texts.map((text) => post(other, text)));
    const killed = posted.then(() => other.end('SIGKILL'));
    provider.answers = () => killed.then(() => provider.newId());
    expect((await posted).filter(({ status }) => status !== 202)).toEqual([]);
    await expect.poll(() => sent('killed').toSorted()).toEqual(texts.toSorted());
  });

  it('once, when the response that assigned it to a gateway is lost', async () => {
    const isLost = loseAnswerOf('sms-claim');
    const messages = Array.from({ length: 20 }, (_, place) => ({ to: '+447700900123', text: `claimed ${place}` }));
    await ask(owner.ports.http, 'POST', '/messages', { messages });
    await expect.poll(() => sent('claimed').toSorted()).toEqual(messages.map(({ text }) => text).toSorted());
    expect(isLost()).toBe(true);
  });

  it('once, when the confirmation that it was stored is lost and the client retries with the same key', async () => {
    await expect.poll(async () => Object.keys(await cluster.states())).toEqual(['sent']);
    const isLost = loseAnswerOf('sms-accept');
    const message = { to: '+447700900123', text: 'stored' };
    const send = async () =>
      (await ask(owner.ports.http, 'POST', '/messages', message, { 'idempotency-key': 'a' })).status;
    expect([await send(), await send(), isLost()]).toEqual([202, 202, true]);
    await expect.poll(() => sent('stored')).toEqual(['stored']);
  });

  it.each([DAY_MS, -DAY_MS])('once, when the clock of gateway and journal jumps by %i ms', async (byMs) => {
    vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + byMs, shouldAdvanceTime: true });
    onTestFinished(() => void vi.useRealTimers());
    const text = `clock ${byMs}`;
    const { body } = await post(owner, text);
    const told = async () => (await ask(owner.ports.http, 'GET', `/messages/${String(body['id'])}`)).body['state'];
    await expect.poll(told).toBe('sent');
    expect(sent(text)).toEqual([text]);
  });

  it.runIf(process.getuid?.() === 0)(
    'after a full disk, during which clients get "try again" once the spool is full',
    async () => {
      await cluster.configure({ spool: { mostMessages: 20 } });
      const { dir, postgres } = cluster.stores;
      const disk = join(dir, 'pg/data/base');
      await postgres.stop();
      await rename(disk, `${disk}-former`);
      await mkdir(disk);
      execFileSync('/usr/bin/mount', ['-t', 'tmpfs', '-o', `size=${DISK_BYTES}`, 'small', disk]);
      onTestFinished(async () => {
        await postgres.stop();
        execFileSync('/usr/bin/cp', ['-a', `${disk}/.`, `${disk}-former`]);
        execFileSync('/usr/bin/umount', ['-l', disk]);
        await rename(`${disk}-former`, disk);
        await postgres.start();
      });
      execFileSync('/usr/bin/cp', ['-a', `${disk}-former/.`, disk]);
      await postgres.start();
      await vi.waitFor(async () => expect((await post(owner, 'with room')).status).toBe(202));
      await expect(writeFile(join(disk, 'filler'), Buffer.alloc(DISK_BYTES))).rejects.toThrow('ENOSPC');

      const accepted: string[] = [];
      let status = 202;
      while (status === 202 && accepted.length < 2000) {
        const text = `full ${accepted.length}`;
        ({ status } = await post(owner, text));
        if (status === 202) accepted.push(text);
      }
      expect(status).toBe(503);

      // Heartbeats need no new space, so they succeed meanwhile. They must not make the gateway look healthy.
      for (let round = 0; round < 12; round += 1) {
        await sleep(250);
        if ((await ask(owner.ports.http, 'GET', '/health')).status === 503) continue;
        const text = `full ${accepted.length}`;
        expect((await post(owner, text)).status).toBe(202);
        accepted.push(text);
      }

      await rm(join(disk, 'filler'));
      await vi.waitFor(async () => expect((await post(owner, 'full no more')).status).toBe(202));
      await expect.poll(() => new Set(sent('full'))).toEqual(new Set([...accepted, 'full no more']));
    },
  );
});

describe('a provider with TLS', () => {
  it('gets a bind only from a gateway that trusts its certificate', async () => {
    const { certificate, trust } = await newCertificate('localhost');
    const secure = await new Provider().start({ cert: certificate.chain, key: certificate.key });
    onTestFinished(() => secure.stop());
    const transport = secure.transport(10, { host: 'localhost', tls: true });
    const giveTo = (name: string) =>
      cluster.configure({
        links: cluster.section.links.map((link) => ({ ...link, transport, nodeIds: [cluster.machineId(name)] })),
      });
    await giveTo('owner');
    const told = async () => JSON.stringify((await cluster.pool.query('SELECT status FROM sms.gateway')).rows);
    await expect.poll(told).toContain('unable to verify');
    expect(secure.mostBinds).toBe(0);

    const authority = join(cluster.stores.dir, 'provider-ca.pem');
    await writeFile(authority, trust.ca);
    vi.stubEnv('NODE_EXTRA_CA_CERTS', authority);
    onTestFinished(() => void vi.unstubAllEnvs());
    const trusting = await GatewayProcess.start(await cluster.join('trusting'));
    onTestFinished(() => trusting.end('SIGKILL'));
    await giveTo('trusting');
    await post(owner, 'secret');
    await expect.poll(() => secure.sent.map(({ text }) => text)).toContain('secret');
  });
});
