import { readFile } from 'node:fs/promises';
import { ulid } from 'ulid';
import { describe, expect, it, type TestContext, vi } from 'vitest';
import { smsGatewayFile, type SmsLink } from '#libs/contracts';
import { sendThroughGateway } from '../../../apps/node-agent/src/monitoring/manager-watchdog/send-through-gateway.js';
import { GatewayProcess } from './harness/gateway-process.js';
import { Provider } from './harness/provider.js';
import { ask } from './harness/sms-api.js';
import { linkTo, SmsCluster } from './harness/sms-cluster.js';

const [PHONE, OTHER_PHONE] = ['447700900123', '447700900124'];
const LONG = { timeout: 60_000, interval: 200 };
type Name = 'holder' | 'other';

const until = (read: () => unknown, expected: unknown) =>
  vi.waitFor(async () => expect(await read()).toEqual(expected), LONG);

/** Two gateways with one bind at a provider. */
async function startPair({ onTestFinished }: TestContext, linkSettings: Partial<SmsLink> = {}) {
  const provider = await new Provider().start();
  const link = linkTo(provider.transport(10), linkSettings);
  const cluster = await SmsCluster.start({ links: [link], leaseMs: 6000 });
  const files = { holder: await cluster.join('holder'), other: await cluster.join('other') };
  const running = new Map<Name, GatewayProcess>();
  onTestFinished(async () => {
    for (const gateway of running.values()) await gateway.end('SIGKILL');
    await provider.stop();
    await cluster.stop();
  });
  await cluster.configure({
    links: [{ ...link, nodeIds: [cluster.machineId('holder'), cluster.machineId('other')] }],
    keywords: [
      { id: ulid(), name: 'stop', order: 1, word: 'stop', numbers: [], action: { kind: 'opt-out', text: 'Done' } },
      { id: ulid(), name: 'start', order: 2, word: 'start', numbers: [], action: { kind: 'opt-in', text: '' } },
    ],
  });
  const call = (name: Name, method: string, path: string, body?: object, headers?: Record<string, string>) =>
    ask(running.get(name)?.ports.http ?? 0, method, path, body, headers);
  const start = async (name: Name) => {
    running.set(name, await GatewayProcess.start(files[name]));
    await until(async () => (await call(name, 'GET', '/health')).status, 200);
  };
  const rows = async (sql: string) => (await cluster.pool.query({ text: sql, rowMode: 'array' })).rows as unknown[][];
  await start('holder');
  await until(() => rows('SELECT machine_id FROM sms.lease'), [[cluster.machineId('holder')]]);
  await start('other');
  await until(() => provider.binds, 1);
  return {
    provider,
    cluster,
    files,
    call,
    start,
    rows,
    kill: async (name: Name) => running.get(name)?.end('SIGKILL'),
    signal: async (name: Name, signal: 'SIGSTOP' | 'SIGCONT') => running.get(name)?.end(signal),
    texts: () => provider.sent.map(({ text }) => text).toSorted(),
    post: (name: Name, message: object, key?: string) =>
      call(
        name,
        'POST',
        '/messages',
        { to: `+${PHONE}`, ...message },
        key === undefined ? {} : { 'idempotency-key': key },
      ),
    closeJournal: async () => {
      await cluster.closeJournal();
      for (const name of running.keys()) expect((await call(name, 'GET', `/messages/${ulid()}`)).status).toBe(503);
    },
    expectBalance: (count: number) =>
      until(
        () => rows('SELECT accepted::int, sum(messages)::int FROM sms.balance GROUP BY accepted'),
        [[count, count]],
      ),
  };
}

describe('gateways without their journal', () => {
  it('send through one bind, and merge messages and receipts in any order', async (context) => {
    const { provider, cluster, post, call, texts, kill, start, rows, closeJournal, expectBalance } =
      await startPair(context);
    await closeJournal();
    await post('holder', { text: 'own' });
    const { body } = await post('other', { text: 'f'.repeat(160) + 'orwarded' });
    await until(async () => (await call('other', 'GET', `/messages/${String(body['id'])}`)).body['state'], 'sent');
    await until(() => texts().length, 3);
    const sendAt = new Date(Date.now() + 3_600_000).toISOString();
    await post('other', { text: 'later', sendAt });
    const unwanted = await post('other', { text: 'never', sendAt });
    expect((await call('other', 'DELETE', `/messages/${String(unwanted.body['id'])}`)).status).toBe(204);
    for (const sent of provider.sent) provider.receipt(sent);
    for (const [number, text] of ['Good ', 'morning'].entries()) {
      const part = { sar_msg_ref_num: 1, sar_total_segments: 2, sar_segment_seqnum: number + 1 };
      expect(await provider.phone(PHONE, text, part)).toBe(0);
    }
    await kill('other');
    await cluster.openJournal();
    await until(() => rows('SELECT count(*)::int FROM sms.unmatched_receipt'), [[2]]);
    await start('other');
    await until(() => cluster.states(), { delivered: 2, queued: 1, cancelled: 1 });
    await until(
      () => rows('SELECT body FROM sms.received UNION ALL SELECT provider_id FROM sms.unmatched_receipt'),
      [['Good morning']],
    );
    await expectBalance(4);
    expect([texts().length, provider.mostBinds]).toEqual([3, 1]);
  });

  it('lose nothing when the holder is killed, bind only together, and mark every duplicate', async (context) => {
    const { provider, cluster, post, texts, kill, signal, start, rows, closeJournal, expectBalance } =
      await startPair(context);
    const before = await post('other', { text: 'before' }, 'first');
    await until(() => cluster.states(), { sent: 1 });
    await closeJournal();
    expect((await post('other', { text: 'before' }, 'first')).body).toEqual(before.body);
    const unanswered = new Set<string>();
    provider.answers = ({ text }) => {
      unanswered.add(text);
      return null;
    };
    await post('holder', { text: 'own' });
    await post('other', { text: 'forwarded' });
    await until(() => unanswered.size, 2);
    await kill('holder');
    provider.answers = () => provider.newId();
    expect((await post('other', { text: 'retried' }, 'second')).status).toBe(202);
    await new Promise((resolve) => setTimeout(resolve, 5000));
    expect([provider.binds, texts()]).toEqual([0, ['before']]);
    // A gateway that answers would recognize the repeat.
    await signal('other', 'SIGSTOP');
    await start('holder');
    await post('holder', { text: 'retried' }, 'second');
    await signal('other', 'SIGCONT');
    await until(texts, ['before', 'forwarded', 'own', 'retried', 'retried']);
    await cluster.openJournal();
    await expectBalance(5);
    const marked = await rows(
      'SELECT DISTINCT body FROM sms.message WHERE is_doubled OR doubted_in IS NOT NULL ORDER BY 1',
    );
    expect([marked.flat(), provider.mostBinds]).toEqual([['forwarded', 'own', 'retried'], 1]);
    // The client may know the id of either copy.
    expect(await rows("SELECT is_doubled FROM sms.message WHERE body = 'retried'")).toEqual([[true], [true]]);
  });

  it('honour opt-outs from before and during the outage, and refuse when the spool is full', async (context) => {
    const { provider, cluster, post, call, texts, rows, closeJournal } = await startPair(context);
    await rows(`INSERT INTO sms.opt_out (number, reason) VALUES ('${OTHER_PHONE}', 'earlier')`);
    const copy = `${cluster.stores.dir}/gateways/spool/${cluster.machineId('other')}/opt-outs.jsonl`;
    await until(() => readFile(copy, 'utf8'), expect.stringContaining('serial'));
    await closeJournal();
    expect((await post('other', { to: `+${OTHER_PHONE}`, text: 'no' })).status).toBe(403);
    expect(await provider.phone(PHONE, 'STOP')).toBe(0);
    await until(texts, ['Done']);
    const later = { text: 'no', sendAt: new Date(Date.now() + 3_600_000).toISOString() };
    for (const name of ['holder', 'other'] as const) await until(async () => (await post(name, later)).status, 403);
    await cluster.configure({ spool: { mostMessages: 1 } });
    await until(
      async () => (await call('holder', 'GET', '/health')).body['detail'],
      expect.stringContaining('the spool is full'),
    );
    const refused = await post('holder', { to: '+447700900125', text: 'full' });
    expect([refused.status, refused.headers.get('retry-after')]).toEqual([503, '2']);
    await cluster.openJournal();
    await until(() => rows('SELECT number FROM sms.opt_out ORDER BY 1'), [[PHONE], [OTHER_PHONE]]);
    await until(
      async () => (await rows(`SELECT status -> 'spool' ->> 'fault' FROM sms.gateway`)).flat(),
      expect.arrayContaining(['the spool is full']),
    );
  });

  it('cancel what waits for a phone that opts out, and let no older opt-in undo an opt-out', async (context) => {
    const { provider, cluster, post, rows, closeJournal } = await startPair(context);
    await closeJournal();
    await post('holder', { text: 'later', sendAt: new Date(Date.now() + 3_600_000).toISOString() });
    await provider.phone(PHONE, 'STOP');
    await provider.phone(OTHER_PHONE, 'START');
    await rows(
      `INSERT INTO sms.opt_out (number, reason, at) VALUES ('${OTHER_PHONE}', 'at another gateway', now() + interval '1 minute')`,
    );
    await cluster.openJournal();
    await until(() => rows('SELECT count(*)::int FROM sms.received'), [[2]]);
    expect(await rows(`SELECT state FROM sms.message WHERE body = 'later'`)).toEqual([['cancelled']]);
    expect(await rows('SELECT number FROM sms.opt_out ORDER BY 1')).toEqual([[PHONE], [OTHER_PHONE]]);
  });

  it('match a receipt by its number only when all spools are merged, and reuse an expired key', async (context) => {
    const { provider, cluster, post, call, kill, start, rows, closeJournal } = await startPair(context);
    await post('holder', { text: 'old' }, 'reused');
    await until(() => cluster.states(), { sent: 1 });
    await rows(
      `UPDATE sms.message SET state = 'uncertain', provider_id = NULL, accepted_at = now() - interval '2 days'`,
    );
    await closeJournal();
    const { body } = await post('other', { text: 'new' }, 'reused');
    await until(async () => (await call('other', 'GET', `/messages/${String(body['id'])}`)).body['state'], 'sent');
    for (const sent of provider.sent.toReversed()) provider.receipt(sent, sent.text === 'new' ? 'UNDELIV' : 'DELIVRD');
    await provider.phone(PHONE, 'Hello');
    await kill('other');
    await cluster.openJournal();
    await until(() => rows('SELECT count(*)::int FROM sms.received'), [[1]]);
    expect(await cluster.states()).toEqual({ uncertain: 1 });
    await start('other');
    await until(
      () => rows('SELECT body, state FROM sms.message ORDER BY 1'),
      [
        ['new', 'failed'],
        ['old', 'delivered'],
      ],
    );
    expect((await post('holder', { text: 'new' }, 'reused')).body).toEqual(body);
  });

  it('take a link over alone if it allows that, send alarms, and stop when they were removed', async (context) => {
    const { provider, cluster, files, post, texts, kill, closeJournal } = await startPair(context, {
      bindsAlone: true,
    });
    await closeJournal();
    await kill('holder');
    await post('other', { text: 'alone' });
    await until(texts, ['alone']);
    const node = smsGatewayFile.parse(JSON.parse(await readFile(files.other, 'utf8')));
    const alarm = { id: ulid(), from: 'Cluster', to: PHONE, text: 'no manager' };
    const send = () => sendThroughGateway(node, cluster.peerPorts.get('other') ?? 0, alarm);
    expect([await send(), await send()]).toEqual([null, null]);
    await until(texts, ['alone', 'no manager']);
    cluster.expel('other');
    await cluster.openJournal();
    await until(() => provider.binds, 0);
    expect([(await post('other', { text: 'removed' })).status, await send(), texts().length]).toEqual([
      503,
      'no SMS link works for this number',
      2,
    ]);
  });
});
