import type pg from 'pg';
import { ulid } from 'ulid';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import type { AcceptedMessage, MessageStep } from '#libs/contracts';
import { acceptMessages, EpochClosed, type Writer } from '../../../apps/manager/src/sms/journal/accept-messages.js';
import { advanceMessages } from '../../../apps/manager/src/sms/journal/advance-messages.js';
import { claimMessages } from '../../../apps/manager/src/sms/journal/claim-messages.js';
import { closeEpoch, openEpoch } from '../../../apps/manager/src/sms/journal/gateway-epochs.js';
import { journalPool, inTransaction } from '../../../apps/manager/src/sms/journal/journal-pool.js';
import { settleNotices, claimNotices } from '../../../apps/manager/src/sms/journal/notices.js';
import { storeReceived } from '../../../apps/manager/src/sms/journal/received-messages.js';
import { applyReceipts } from '../../../apps/manager/src/sms/journal/apply-receipts.js';
import {
  cancelMessage,
  expireMessages,
  findMessage,
  removeOld,
} from '../../../apps/manager/src/sms/journal/stored-messages.js';
import { type Count, extendTally, readBalance } from '../../../apps/manager/src/sms/status/balance.js';
import { Stores } from '../harness/stores.js';

const [ACCOUNT, LINK, OTHER] = [ulid(), ulid(), ulid()];
const DAY_MS = 86_400_000;
let stores: Stores;
let pool: pg.Pool;
let one: Writer;
let two: Writer;

const message = (more: Partial<AcceptedMessage> = {}): AcceptedMessage => ({
  id: ulid(),
  accountId: ACCOUNT,
  class: 'normal',
  from: 'Shop',
  to: '447700900123',
  text: 'hello',
  encoding: 'gsm7',
  part: null,
  parts: 1,
  via: 'http',
  doubt: 'await-receipt',
  routeId: null,
  linkId: LINK,
  state: 'sending',
  dueInMs: 0,
  validForMs: DAY_MS,
  tells: ['post'],
  key: null,
  ...more,
});
const step = (id: string, state: MessageStep['state'], more: Partial<MessageStep> = {}): MessageStep => ({
  id,
  epoch: one.epoch,
  state,
  linkId: LINK,
  providerId: null,
  reason: null,
  dueInMs: 0,
  ...more,
});
const stateOf = async (id: string): Promise<string | undefined> => (await findMessage(pool, ACCOUNT, id))?.state;
const steps = async (id: string): Promise<string[]> =>
  ((await findMessage(pool, ACCOUNT, id))?.history ?? []).map(({ state }) => state);

/** Whatever has happened, every accepted message must be counted in some state. */
async function expectBalance(): Promise<void> {
  const { rows } = await pool.query<{ accepted: string; messages: string }>(
    'SELECT accepted, messages FROM sms.balance',
  );
  expect(rows.reduce((sum, { messages }) => sum + Number(messages), 0)).toBe(Number(rows[0]?.accepted));
}

beforeAll(async () => {
  stores = await Stores.start();
  pool = journalPool({ connectionString: stores.postgres.url });
});

beforeEach(async () => {
  one = { machineId: OTHER, ...(await openEpoch(pool, OTHER, null)) };
  const second = ulid();
  two = { machineId: second, ...(await openEpoch(pool, second, null)) };
});

afterAll(async () => {
  await pool.end();
  await stores.stop();
});

describe('the message journal', () => {
  it('stores a message with its history, and reports the outcome to its account', async () => {
    const given = message({ part: { reference: 7, total: 3, number: 2 } });
    expect(await acceptMessages(pool, one, [given])).toEqual([]);
    expect(await advanceMessages(pool, one, [step(given.id, 'sent', { providerId: 'ab12' })])).toMatchObject({
      refused: [],
    });
    const receipt = { linkId: LINK, to: given.to, state: 'delivered', reason: null } as const;
    const taken = await applyReceipts(pool, one, [
      { ...receipt, forms: ['strange'] },
      { ...receipt, forms: ['43794', 'ab12'] },
    ]);
    expect(taken).toEqual({ strange: [0], hasNotices: true });
    const found = await findMessage(pool, ACCOUNT, given.id);
    expect(found).toMatchObject({ state: 'delivered', part: given.part, text: 'hello' });
    expect(found?.history.map(({ state, linkId }) => [state, linkId])).toEqual([
      ['sending', LINK],
      ['sent', LINK],
      ['delivered', LINK],
    ]);
    const notices = await claimNotices(pool, [], 10);
    expect(notices).toMatchObject([
      { channel: 'post', accountId: ACCOUNT, content: { kind: 'receipt', messageId: given.id, state: 'delivered' } },
    ]);
    expect(await claimNotices(pool, [], 10)).toEqual([]);
    await settleNotices(
      pool,
      notices.map(({ id }) => ({ id, retryInMs: 0 })),
    );
    const again = await claimNotices(pool, [], 10);
    expect(again.map(({ attempts }) => attempts)).toEqual([2]);
    await settleNotices(
      pool,
      again.map(({ id }) => ({ id, retryInMs: null })),
    );
    await expectBalance();
  });

  it.each([{ state: 'rejected', code: '027' }, null, undefined])(
    "copies a receipt's failure %j to its notice",
    async (providerFailure) => {
      const given = message();
      await acceptMessages(pool, one, [given]);
      await advanceMessages(pool, one, [step(given.id, 'sent', { providerId: given.id })]);
      await applyReceipts(pool, one, [
        { linkId: LINK, forms: [given.id], to: given.to, state: 'failed', reason: 'any words', providerFailure },
      ]);
      const notices = await claimNotices(pool, [], 10);
      await settleNotices(
        pool,
        notices.map(({ id }) => ({ id, retryInMs: null })),
      );
      expect(notices.map(({ content }) => content.kind === 'receipt' && content.providerFailure)).toEqual([
        providerFailure,
      ]);
    },
  );

  it('stores a repeated batch once, and recognizes a message by its key', async () => {
    const key = { text: 'order-1', validForMs: 60_000 };
    const [plain, keyed] = [message(), message({ key })];
    await acceptMessages(pool, one, [plain, keyed]);
    const [same, other] = [message({ key }), message({ key, text: 'else' })];
    expect(await acceptMessages(pool, one, [plain, keyed, same])).toEqual([{ id: same.id, is: 'known', as: keyed.id }]);
    expect(await acceptMessages(pool, one, [other])).toEqual([{ id: other.id, is: 'mismatch', as: keyed.id }]);
    const late = message({ key: { ...key, validForMs: 0 } });
    expect(await acceptMessages(pool, one, [late])).toEqual([]);
    expect(await stateOf(late.id)).toBe('sending');
    await expectBalance();
  });

  it('stores a batch without keys once, also when it comes twice at the same time', async () => {
    const [first, second] = [message(), message()];
    const twice = await Promise.all([acceptMessages(pool, one, [first]), acceptMessages(pool, one, [first])]);
    expect(twice).toEqual([[], []]);
    expect(await acceptMessages(pool, one, [first, second])).toEqual([]);
    expect([await steps(first.id), await steps(second.id)]).toEqual([['sending'], ['sending']]);
    await expectBalance();
  });

  it('gives each queued message to one gateway, the urgent ones first', async () => {
    const urgent = message({ state: 'queued', class: 'urgent' });
    const queued = Array.from({ length: 40 }, () => message({ state: 'queued', class: 'bulk' }));
    await acceptMessages(pool, one, [...queued, urgent]);
    const claim = (writer: Writer, most: number, least: 'bulk' | 'urgent' = 'bulk') =>
      claimMessages(pool, writer, {
        verb: 'claim',
        call: 1,
        unrouted: 0,
        troubled: [],
        links: [{ linkId: LINK, least, most }],
      });
    expect((await claim(two, 5, 'urgent')).map(({ id }) => id)).toEqual([urgent.id]);
    const taken = (await Promise.all([claim(one, 30), claim(two, 30), claim(one, 30)])).flat().map(({ id }) => id);
    const rest = (await claim(one, 30)).map(({ id }) => id);
    expect([...taken, ...rest].sort()).toEqual(queued.map(({ id }) => id).sort());
  });

  it('reroutes messages without a link, and messages on a failing link', async () => {
    const [later, now, stuck] = [
      message({ state: 'queued', linkId: null, dueInMs: DAY_MS / 2 }),
      message({ state: 'queued', linkId: null }),
      message({ state: 'queued', linkId: OTHER }),
    ];
    await acceptMessages(pool, one, [later, now, stuck]);
    const request = { verb: 'claim', call: 1, links: [], unrouted: 10, troubled: [OTHER] } as const;
    const taken = await claimMessages(pool, one, { ...request, links: [], troubled: [OTHER] });
    expect(taken.map(({ id, state, avoidLinkId }) => [id, state, avoidLinkId])).toEqual([
      [now.id, 'queued', null],
      [stuck.id, 'queued', OTHER],
    ]);
    expect(await cancelMessage(pool, ACCOUNT, now.id)).toBe(false);
    expect(await cancelMessage(pool, ACCOUNT, later.id)).toBe(true);
    await advanceMessages(pool, one, [step(now.id, 'queued', { linkId: LINK }), step(stuck.id, 'sending')]);
    expect([await stateOf(now.id), await stateOf(stuck.id), await stateOf(later.id)]).toEqual([
      'queued',
      'sending',
      'cancelled',
    ]);
  });

  it('passes a dead gateway’s messages to other gateways, and gives the dead one nothing new', async () => {
    const [asks, resends, urgentOne] = [message(), message({ doubt: 'resend' }), message({ to: '447700900999' })];
    const idle = message({ state: 'queued', linkId: null });
    await acceptMessages(pool, one, [asks, resends, urgentOne, idle]);
    await claimMessages(pool, one, { verb: 'claim', call: 1, links: [], unrouted: 5, troubled: [] });
    expect(await closeEpoch(pool, one, 'it was silent')).toEqual({ uncertain: 3, resent: 1, returned: 1 });
    expect(await closeEpoch(pool, one, 'again')).toBeNull();
    expect(await Promise.all([asks, resends, idle].map(({ id }) => stateOf(id)))).toEqual([
      'uncertain',
      'queued',
      'queued',
    ]);
    expect(await steps(resends.id)).toEqual(['sending', 'uncertain', 'queued']);
    await expect(acceptMessages(pool, one, [message()])).rejects.toThrow(EpochClosed);

    // The dead gateway's late results are still recorded.
    await advanceMessages(pool, one, [step(asks.id, 'sent', { providerId: 'x1' })]);
    expect(await stateOf(asks.id)).toBe('sent');
    // A message that another gateway has sent in the meantime was sent twice, and the journal records that.
    const taken = await claimMessages(pool, two, { verb: 'claim', call: 1, links: [], unrouted: 5, troubled: [] });
    expect(taken.map(({ id }) => id).sort()).toEqual([resends.id, idle.id].sort());
    await advanceMessages(pool, two, [step(resends.id, 'sending', { epoch: two.epoch })]);
    await advanceMessages(pool, two, [step(resends.id, 'sent', { epoch: two.epoch, providerId: 'x2' })]);
    const late = await advanceMessages(pool, one, [step(resends.id, 'sent', { providerId: 'x3' })]);
    expect(late.refused).toEqual([resends.id]);
    const { rows } = await pool.query('SELECT id FROM sms.message WHERE is_doubled');
    expect(rows).toEqual([{ id: resends.id }]);

    // The provider's id for this message was never received, so the phone number is enough to match it.
    const receipt = { linkId: LINK, to: urgentOne.to, state: 'delivered', reason: null } as const;
    expect((await applyReceipts(pool, two, [{ ...receipt, forms: ['never-heard'] }])).strange).toEqual([]);
    expect(await stateOf(urgentOne.id)).toBe('delivered');
    await expectBalance();
  });

  it('survives a connection that closes during a transaction', async () => {
    const work = inTransaction(pool, (client) => client.query('SELECT pg_terminate_backend(pg_backend_pid())'));
    await expect(work).rejects.toThrow('terminating connection');
    await expectBalance();
  });

  it('uses the class of a message to decide what to do when a response is lost', async () => {
    const [waits, resends] = [message(), message({ doubt: 'resend' })];
    await acceptMessages(pool, one, [waits, resends]);
    await advanceMessages(pool, one, [step(waits.id, 'uncertain'), step(resends.id, 'uncertain')]);
    expect([await stateOf(waits.id), await stateOf(resends.id)]).toEqual(['uncertain', 'queued']);
  });

  it('sends nothing to a number that has opted out, until it opts in again', async () => {
    const reply = { linkId: LINK, from: '447700900555', to: 'Shop', keywordId: null, tells: null };
    const to = reply.from;
    await acceptMessages(pool, one, [message({ to })]);
    await storeReceived(pool, { ...reply, id: ulid(), text: 'STOP', optOut: true });
    const refused = message({ to });
    expect(await acceptMessages(pool, one, [refused, message()])).toEqual([
      { id: refused.id, is: 'opted-out', as: null },
    ]);
    expect(await acceptMessages(pool, one, [message({ to, via: 'keyword', accountId: null })])).toEqual([]);
    await storeReceived(pool, { ...reply, id: ulid(), text: 'START', optOut: false });
    expect(await acceptMessages(pool, one, [message({ to })])).toEqual([]);
    const heard = (await claimNotices(pool, [], 10)).filter(({ content }) => content.kind === 'message');
    expect(heard.map(({ accountId }) => accountId)).toEqual([ACCOUNT, ACCOUNT]);
    await expectBalance();
  });

  it('expires messages that were not sent in time, and removes old ones without losing count', async () => {
    const late = message({ state: 'queued', validForMs: 0 });
    await acceptMessages(pool, one, [late]);
    expect(await expireMessages(pool)).toBe(1);
    expect(await stateOf(late.id)).toBe('expired');
    await removeOld(pool, ulid(Date.now() + DAY_MS));
    expect(await stateOf(late.id)).toBeUndefined();
    await expectBalance();
  });

  it('looks up the messages of steps by id, even when the planner statistics say that none is held', async () => {
    const alone = journalPool({ connectionString: stores.postgres.url, max: 1 });
    onTestFinished(() => alone.end());
    const all = Array.from({ length: 2000 }, () => message());
    await acceptMessages(alone, one, all);
    await advanceMessages(
      alone,
      one,
      all.map(({ id }) => step(id, 'sent')),
    );
    await alone.query('VACUUM ANALYZE sms.message');
    const { rows } = await alone.query(`EXPLAIN EXECUTE "sms-advance" (${Array(10).fill('NULL').join()})`);
    expect(JSON.stringify(rows)).toContain('Index Cond: (id = ');
    expect(JSON.stringify(rows)).not.toContain('message_held');
  });
});

describe('the balance', () => {
  const queryBy = (client: pg.PoolClient) => async (sql: string) => (await client.query<Count>(sql)).rows;
  const extend = () => inTransaction(pool, (client) => extendTally(queryBy(client)));
  const ROWS_READ = `SELECT (seq_tup_read + idx_tup_fetch)::int AS count FROM pg_stat_xact_user_tables WHERE relname = 'message'`;

  /** Compares the balance with a full count, and returns how many messages the balance has read. */
  const expectExact = (balanced = true): Promise<number> =>
    inTransaction(pool, async (client) => {
      const { rows: states } = await client.query('SELECT state, messages::int FROM sms.balance');
      await client.query('SET LOCAL enable_seqscan = on');
      const rowsRead = async () => (await client.query<{ count: number }>(ROWS_READ)).rows[0]?.count ?? NaN;
      const before = await rowsRead();
      expect(await readBalance(queryBy(client))).toMatchObject({ states, balanced });
      return (await rowsRead()) - before;
    });

  it('follows each change to an old message without reading old messages', async () => {
    const old = Array.from({ length: 2000 }, () => message());
    await acceptMessages(pool, one, old);
    await pool.query(`UPDATE sms.message SET accepted_at = now() - interval '1 hour'; ANALYZE sms.message`);
    await acceptMessages(pool, one, [message()]);
    const end = (from: number, state: 'sent' | 'failed') =>
      advanceMessages(
        pool,
        one,
        old.slice(from, from + 100).map(({ id }) => step(id, state)),
      );
    await end(0, 'sent');
    expect(await expectExact()).toBeGreaterThan(old.length);
    for (const change of [
      extend,
      () => end(100, 'failed'),
      () => Promise.all([extend(), end(200, 'sent'), extend()]),
      () => removeOld(pool, ulid()),
      extend,
    ]) {
      await change();
      expect(await expectExact()).toBeLessThan(10);
    }
  });

  it('recounts after a gateway with a slow clock, and notices a message that has vanished', async () => {
    const early = message({ id: ulid(Date.now() - DAY_MS) });
    await acceptMessages(pool, one, [early]);
    await expectExact();
    await extend();
    await advanceMessages(pool, one, [step(early.id, 'failed')]);
    await expectExact();
    await pool.query('DELETE FROM sms.message WHERE id = $1', [early.id]);
    await expectExact(false);
  });
});

describe('receipts', () => {
  const deliver = (to: string, ...ids: string[]) =>
    applyReceipts(
      pool,
      one,
      ids.map((id) => ({ linkId: LINK, forms: id.split('|'), to, state: 'delivered', reason: null })),
    );

  async function store(
    to: string,
    parts: number,
    state: MessageStep['state'],
    more: Partial<MessageStep> = {},
  ): Promise<string> {
    const given = message({ to, parts });
    await acceptMessages(pool, one, [given]);
    if (state !== 'sending') await advanceMessages(pool, one, [step(given.id, state, more)]);
    return given.id;
  }

  it('find their messages through the id indexes', async () => {
    const alone = journalPool({ connectionString: stores.postgres.url, max: 1 });
    onTestFinished(() => alone.end());
    await applyReceipts(alone, one, [{ linkId: LINK, forms: ['none'], to: '', state: 'delivered', reason: null }]);
    const { rows } = await alone.query(`EXPLAIN EXECUTE "sms-receipts" (${Array(11).fill('NULL').join()})`);
    const plan = JSON.stringify(rows);
    for (const start of ['(part_ids @> ', '((provider_id = ', '(recipient = ', '(id = '])
      expect(plan).toContain(`Index Cond: ${start}`);
  });

  it('end a long text of release 0.2, which asked for a single receipt', async () => {
    const id = await store('447700900201', 3, 'sent', { providerId: 'old' });
    await deliver('447700900201', 'old');
    expect(await stateOf(id)).toBe('delivered');
  });

  it('end a long text once when its parts are reported at the same time', async () => {
    const partIds = ['p1', 'p2', 'p3', 'p4'];
    const id = await store('447700900202', 4, 'sent', { providerId: 'p4', partIds });
    await Promise.all([deliver('', 'p1', 'p2'), deliver('', 'p3'), deliver('', 'p4')]);
    expect(await steps(id)).toEqual(['sending', 'sent', 'delivered']);
  });

  it('end the long text of a dead gateway only when there is one for each part', async () => {
    const to = '447700900203';
    const id = await store(to, 2, 'sending');
    await closeEpoch(pool, one, 'it died');
    await deliver(to, 'd1', 'd1');
    expect(await stateOf(id)).toBe('uncertain');
    await deliver(to, 'd2');
    expect(await stateOf(id)).toBe('delivered');
  });

  it('count no part from another link towards a text that was sent again whole', async () => {
    const to = '447700900204';
    const id = await store(to, 2, 'queued', { linkId: OTHER, partIds: ['o1'] });
    await pool.query(`UPDATE sms.message SET delivered_ids = '{o1}', link_id = $2 WHERE id = $1`, [id, LINK]);
    const links = [{ linkId: LINK, least: 'bulk', most: 100 } as const];
    const claimed = await claimMessages(pool, one, { verb: 'claim', call: 1, links, unrouted: 0, troubled: [] });
    expect(claimed.find((message) => message.id === id)?.progress).toEqual({ linkId: OTHER, partIds: ['o1'] });
    await advanceMessages(pool, one, [step(id, 'uncertain')]);
    await deliver(to, 'o2');
    expect(await stateOf(id)).toBe('uncertain');
  });

  it('go to the message whose number fits, also in national form or before its answer', async () => {
    const other = await store('447700900205', 1, 'sent', { providerId: '128' });
    const own = await store('447700900206', 1, 'sending');
    expect((await deliver('447700900206', '128|80')).strange).toEqual([0]);
    await advanceMessages(pool, one, [step(own, 'sent', { providerId: '80' })]);
    await deliver('07700900206', '128|80');
    expect([await stateOf(own), await stateOf(other)]).toEqual(['delivered', 'sent']);
  });
});

describe('a message whose provider never answers clearly', () => {
  it('is sent again twice, and then stays uncertain', async () => {
    const given = message({ to: '447700900207', doubt: 'resend' });
    await acceptMessages(pool, one, [given]);
    const states: unknown[] = [];
    for (let attempt = 0; attempt < 3; attempt += 1) {
      await advanceMessages(pool, one, [step(given.id, 'uncertain')]);
      states.push(await stateOf(given.id));
      await claimMessages(pool, one, { verb: 'claim', call: 1, links: [], unrouted: 100, troubled: [] });
      await advanceMessages(pool, one, [step(given.id, 'sending')]);
    }
    expect(states).toEqual(['queued', 'queued', 'uncertain']);
  });
});
