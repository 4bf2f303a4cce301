import 'reflect-metadata';
import { Logger } from '@nestjs/common';
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { ulid } from 'ulid';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { SMS_CONFIGURATION_HEADER, type SmsLink, type SmsRoute } from '#libs/contracts';
import { Gateway } from '../../../apps/sms-gateway/src/gateway.js';
import { Provider } from './harness/provider.js';
import { ask } from './harness/sms-api.js';
import { linkTo, SmsCluster } from './harness/sms-cluster.js';

const provider = new Provider();
const former = linkTo({ kind: 'loopback', delayMs: 0 });
const gateways = new Map<string, Gateway>();
let cluster: SmsCluster;

const routeTo = ({ id }: SmsLink, order: number): SmsRoute => ({
  id: ulid(),
  name: `route-${order}`,
  order,
  prefixes: [],
  senders: [],
  accountIds: [],
  classes: [],
  choice: 'order',
  links: [{ linkId: id, weight: 1 }],
});

/** Puts a route to a new link first. Each gateway gets a message as soon as it confirms that. Returns their links. */
async function sendAfterAdding(link: SmsLink) {
  await cluster.configure({ links: [link, former], routes: [link, former].map(routeTo) });
  const sendThrough = async ([file, { ports }]: [string, Gateway]) => {
    const digest = createHash('sha256')
      .update(await readFile(file))
      .digest('hex');
    const readDigest = async () =>
      (await fetch(`http://127.0.0.1:${ports.http}/health`)).headers.get(SMS_CONFIGURATION_HEADER);
    await expect.poll(readDigest, { interval: 5, timeout: 25_000 }).toBe(digest);
    const { body } = await ask(ports.http, 'POST', '/messages', { to: '+447700900123', text: 'Hello' });
    const { rows } = await cluster.pool.query<{ id: string }>('SELECT link_id AS id FROM sms.message WHERE id = $1', [
      body['id'],
    ]);
    return rows[0]?.id;
  };
  return Promise.all([...gateways].map(sendThrough));
}

beforeAll(async () => {
  Logger.overrideLogger(['error', 'fatal']);
  cluster = await SmsCluster.start({ links: [former] });
  for (const file of [await cluster.join('one'), await cluster.join('two')]) gateways.set(file, new Gateway(file));
  for (const gateway of gateways.values()) await gateway.start(false);
});
afterAll(async () => {
  for (const gateway of gateways.values()) await gateway.stop();
  await provider.stop();
  await cluster.stop();
});

it('confirms a new route only when messages take it, also on the gateway that does not hold its link', async () => {
  const link = linkTo((await provider.start()).transport(10));
  expect(await sendAfterAdding(link)).toEqual([link.id, link.id]);
});

it('keeps messages on their route while its link moves to the other gateway and back', async () => {
  const link = linkTo(provider.transport(10));
  await sendAfterAdding(link);
  const routes = [link, former].map(routeTo);
  const readRows = async (sql: string, id: unknown) => (await cluster.pool.query<{ id: string }>(sql, [id])).rows;
  const ids: unknown[] = [];
  for (const file of gateways.keys()) {
    const { machineId } = JSON.parse(await readFile(file, 'utf8')) as { machineId: string };
    await cluster.configure({ links: [{ ...link, nodeIds: [machineId] }, former], routes });
    const sendAndReadHolder = async () => {
      for (const { ports } of gateways.values())
        ids.push((await ask(ports.http, 'POST', '/messages', { to: '+447700900123', text: 'Hello' })).body['id']);
      return readRows('SELECT machine_id AS id FROM sms.lease WHERE link_id = $1', link.id);
    };
    await expect.poll(sendAndReadHolder, { interval: 20, timeout: 25_000 }).toEqual([{ id: machineId }]);
    const listWaiting = () => readRows(`SELECT id FROM sms.message WHERE id = ANY ($1) AND state = 'queued'`, ids);
    await expect.poll(listWaiting, { timeout: 25_000 }).toEqual([]);
  }
  expect(await readRows('SELECT DISTINCT link_id AS id FROM sms.message WHERE id = ANY ($1)', ids)).toEqual([
    { id: link.id },
  ]);
});

it('confirms a new route whose provider refuses the connection, and uses the next route', async () => {
  await provider.stop();
  expect(await sendAfterAdding(linkTo(provider.transport(10)))).toEqual([former.id, former.id]);
});
