import 'reflect-metadata';
import { Logger } from '@nestjs/common';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Gateway } from '../../../../apps/sms-gateway/src/gateway.js';
import type { ApiClient } from '../../harness/api-client.js';
import { TestManager } from '../../harness/manager.js';
import { linkTo, SmsCluster } from '../harness/sms-cluster.js';

let cluster: SmsCluster;
let gateway: Gateway;
let manager: TestManager;
let admin: ApiClient;

beforeAll(async () => {
  cluster = await SmsCluster.start({ links: [linkTo({ kind: 'loopback', delayMs: 0 })] });
  manager = await TestManager.start(cluster.stores);
  admin = await manager.logIn();
  Logger.overrideLogger(['error', 'fatal']);
  gateway = new Gateway(await cluster.join('one'));
  await gateway.start(false);
});
afterAll(async () => {
  await gateway.stop();
  await manager.stop();
  await cluster.stop();
});

describe('a message that an admin sends', () => {
  it('is sent by any working gateway, also when it is resent', async () => {
    const sent = await admin.post('/sms/messages', { to: '+44 7700 900123', text: 'Trial', from: 'Directorate' });
    const { id } = sent.body as { id: string };
    const read = async (): Promise<unknown> => (await admin.get(`/sms/messages/${id}`)).body as unknown;
    await expect.poll(read).toMatchObject({ state: 'delivered', from: 'Directorate' });
    await manager.query(`UPDATE sms.message SET state = 'failed' WHERE id = '${id}'`);
    const decided = await admin.post('/sms/message-decisions', { decision: 'resend', ids: [id] });
    expect(decided.body).toEqual({ decided: 1, left: 0 });
    await expect.poll(read).toMatchObject({ state: 'delivered', attempts: 2 });
    expect((await admin.get('/sms/balance')).body).toMatchObject({ accepted: 1, balanced: true });
  });
});

describe('a campaign', () => {
  const csv = 'Mobile;Order\n+447700900001;7\n+447700900002;8\nnone;9\n+447700900003;10';
  const campaign = { csv, text: 'Order {order} is ready', from: 'Shop' };
  const newest = async () =>
    ((await admin.get('/sms/campaigns')).body as { items: { states: object }[] }).items[0]?.states;
  const changeOptOut = (optedOut: boolean) =>
    admin.post('/sms/opt-out-changes', { number: '+44 7700 900003', optedOut });

  it('sends what its preview has shown, and skips phones that have opted out', async () => {
    await changeOptOut(true);
    const preview = (await admin.post('/sms/campaign-previews', campaign)).body as object;
    expect(preview).toMatchObject({ rows: 4, messages: 2, parts: 2, skipped: [{ line: 4 }, { line: 5 }] });
    expect(await newest()).toBeUndefined();
    expect({ ...((await admin.post('/sms/campaigns', campaign)).body as object), id: null }).toEqual(preview);
    await expect.poll(newest).toEqual({ delivered: 2 });
    expect((await admin.get('/sms/messages?number=900002')).body).toMatchObject({
      items: [{ text: 'Order 8 is ready', class: 'bulk' }],
    });
  });

  it('is counted in the usage, and exports keep numbers as text', async () => {
    const { rows } = (await admin.get('/sms/usage')).body as { rows: { kind: string; messages: number }[] };
    expect(rows.filter(({ kind }) => kind === 'account').reduce((sum, { messages }) => sum + messages, 0)).toBe(3);
    expect((await admin.get('/sms/usage/export')).text).toMatch(/day,kind,name,messages,parts,cost\r\n\d{4}-/);
    expect((await admin.get('/sms/opt-outs/export')).text).toContain(`"'+447700900003",20`);
    await changeOptOut(false);
    expect((await admin.get('/sms/opt-outs')).body).toMatchObject({ items: [] });
  });

  it('spares a phone that opts out before the start', async () => {
    await admin.post('/sms/campaigns', { ...campaign, sendAt: new Date(Date.now() + 3_600_000).toISOString() });
    await changeOptOut(true);
    await manager.query(`UPDATE sms.message SET due_at = now() WHERE state = 'queued'`);
    await expect.poll(newest).toEqual({ delivered: 2, cancelled: 1 });
  });

  it('of the largest size is cancelled with one request', async () => {
    const numbers = Array.from({ length: 50_000 }, (_, index) => `+${447_700_100_000 + index}`);
    const sendAt = new Date(Date.now() + 3_600_000).toISOString();
    const { id } = (await admin.post('/sms/campaigns', { csv: numbers.join('\n'), text: 'Sale', from: 'Shop', sendAt }))
      .body as { id: string };
    expect((await admin.post(`/sms/campaigns/${id}/cancel`, {})).body).toEqual({ decided: 50_000, left: 0 });
    expect((await admin.get('/sms/balance')).body).toMatchObject({ balanced: true });
  });
});
