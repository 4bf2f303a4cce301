// Sends messages through a gateway of the release, and records how its HTTP API answers.
import { Buffer } from 'node:buffer';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import smpp from 'smpp';
import { MANAGER_ADDRESS } from './cluster.mjs';
import { waitFor } from './processes.mjs';

const NUMBERS = { waiting: '447700900102', replying: '447700900103', optedOut: '447700900104' };
/** The numbers of the messages that stay in the spool. */
const SPOOLED = { sent: '447700900301', queued: '447700900302', keyed: '447700900303' };
const RECEIPTS = '/receipts/spare/0123456789abcdef0123456789abcdef';
/** Long enough for the gateway to notice that the provider has closed the connection. */
const LINK_LOSS_MS = 3000;
const basic = (password) => `Basic ${Buffer.from(`shop:${password}`).toString('base64')}`;

const request = (method, path, body, headers = {}) => ({
  method,
  path,
  headers: {
    authorization: basic('secret'),
    ...(body === undefined ? {} : { 'content-type': 'application/json' }),
    ...headers,
  },
  body: typeof body === 'object' ? JSON.stringify(body) : body,
});
const send = (body, headers) => request('POST', '/messages', body, headers);
const PLAIN = { to: '+44 7700 900101', text: 'Your code is 1234.' };
const FORM = { 'content-type': 'application/x-www-form-urlencoded' };

/**
 * The requests to record, in the order in which they are sent. `{id}` stands for the id in the last response that had
 * one, and `{later}` for an hour from now.
 */
const REQUESTS = {
  health: request('GET', '/health'),
  'a message': send(PLAIN),
  'a message with a key': send(PLAIN, { 'idempotency-key': 'order-17' }),
  'a long message to a national number': send({ to: '07700 900101', text: 'Привет! '.repeat(12) }),
  'a message with every field': send({ ...PLAIN, from: 'SHOP', class: 'bulk', sendAt: '{later}', validMinutes: 120 }),
  'reading a queued message': request('GET', '/messages/{id}'),
  cancelling: request('DELETE', '/messages/{id}'),
  'reading a cancelled message': request('GET', '/messages/{id}'),
  'a flash message': send({ ...PLAIN, flash: true }),
  'the inbox': request('GET', '/inbox'),
  'the inbox after its last reply': request('GET', '/inbox?after=1000000'),
  'a list with a bad number': send({ messages: [PLAIN, { to: 'nobody', text: 'Hello' }] }),
  'a number on a block list': send({ ...PLAIN, to: '+447700900666' }),
  'a prefix on a block list': send({ ...PLAIN, to: '+447700900777' }),
  'a number that opted out': send({ ...PLAIN, to: `+${NUMBERS.optedOut}` }),
  'a foreign sender': send({ ...PLAIN, from: 'BANK' }),
  'a message without text': send({ to: PLAIN.to }),
  'broken JSON': send('{"to":'),
  'a wrong password': send(PLAIN, { authorization: basic('wrong') }),
  'an unknown message': request('GET', '/messages/01JXYZ00000000000000000000'),
  'a receipt as JSON': request('POST', RECEIPTS, { id: 'a1', status: 'delivered' }),
  'a receipt as a form': request('POST', RECEIPTS, 'id=a2&status=failed', FORM),
  'a receipt in the query': request('GET', `${RECEIPTS}?id=a3&status=delivered`),
  'a receipt with a wrong key': request('GET', '/receipts/spare/wrong?id=a3&status=delivered'),
};

/** An SMPP provider that confirms every message, except those to the number `waiting`. */
export async function startProvider() {
  const provider = { session: null, waitingId: null, numbers: [], stop: null };
  let count = 0;
  const server = smpp.createServer({}, (session) => {
    session.on('error', () => undefined);
    session.on('enquire_link', (pdu) => session.send(pdu.response()));
    session.on('bind_transceiver', (pdu) => {
      session.send(pdu.response({ system_id: 'provider' }));
      provider.session = session;
    });
    session.on('submit_sm', (pdu) => {
      const id = `old-${(count += 1)}`;
      session.send(pdu.response({ message_id: id }));
      provider.numbers.push(pdu.destination_addr);
      if (pdu.destination_addr === NUMBERS.waiting) provider.waitingId = id;
      else void deliver(session, pdu.destination_addr, `id:${id} stat:DELIVRD err:000 text:`, 4);
    });
  });
  await once(server.listen(2775, MANAGER_ADDRESS), 'listening');
  provider.stop = () => {
    server.close();
    provider.session.destroy();
  };
  return provider;
}

/** Resolves when the gateway has stored the message. */
function deliver(session, from, text, esmClass = 0) {
  const fields = { source_addr: from, destination_addr: '447700900000', esm_class: esmClass, short_message: text };
  return new Promise((resolve) => session.deliver_sm(fields, resolve));
}

/** Records SMS data: delivered and cancelled messages, a message that waits for its receipt, a reply and an opt-out. */
export async function recordSms(cluster, provider, origin) {
  await waitFor('the bind at the provider', () => Promise.resolve(provider.session));
  await waitFor('the gateway', async () => (await exchange(origin, REQUESTS.health)).status === 200);
  // A reply goes to the inbox of the account that last wrote to the number.
  await exchange(origin, send({ to: `+${NUMBERS.replying}`, text: 'Do you want tea?' }));
  await waitFor('the question', () => Promise.resolve(provider.numbers.includes(NUMBERS.replying)));
  await deliver(provider.session, NUMBERS.replying, 'Yes please');
  await deliver(provider.session, NUMBERS.optedOut, 'Stop');
  await waitFor('the opt-out', async () => (await cluster.sql('SELECT number FROM sms.opt_out')) !== '');
  const { body: waiting } = await exchange(origin, send({ to: `+${NUMBERS.waiting}`, text: 'Still on its way' }));

  const exchanges = [];
  let id = '';
  for (const [name, asked] of Object.entries(REQUESTS)) {
    const answer = await exchange(origin, asked, id);
    id = answer.body?.id ?? id;
    exchanges.push({ name, request: asked, answer });
  }
  const messages = await waitFor('the receipts', async () => {
    const { items } = await cluster.api('GET', '/sms/messages');
    const isSettled = (one) => (one.id === waiting.id ? ['sent'] : ['delivered', 'cancelled']).includes(one.state);
    return items.every(isSettled) && items;
  });
  const { items: received } = await cluster.api('GET', '/sms/received');
  return {
    recordedAt: new Date().toISOString(),
    waiting: { id: waiting.id, providerId: provider.waitingId, to: NUMBERS.waiting },
    messages: messages.map(({ id: messageId, to, text, state }) => ({ id: messageId, to, text, state })),
    received: received.map(({ id: messageId, from, text }) => ({ id: messageId, from, text })),
    exchanges,
  };
}

/**
 * Fills the gateway's spool while the manager is stopped: with a message that was sent, its receipt, a reply, and two
 * messages that wait because the provider is down too.
 */
export async function recordSpool(provider, origin) {
  const submit = async (to, text, headers) => {
    const asked = send({ to: `+${to}`, text }, headers);
    const { status, body } = await exchange(origin, asked);
    if (status !== 202) throw new Error(`The gateway did not spool the message: ${JSON.stringify(body)}`);
    return { id: body.id, to, text, request: asked };
  };
  // A message that the gateway may have handed to the journal is not sent from the spool.
  await waitFor('the outage', async () => (await exchange(origin, REQUESTS['the inbox'])).status === 503);
  const sent = await submit(SPOOLED.sent, 'Sent from the spool');
  const read = request('GET', '/messages/{id}');
  await waitFor('the spooled message', async () => (await exchange(origin, read, sent.id)).body.state === 'sent');
  const reply = { from: SPOOLED.sent, text: 'A reply in the spool' };
  await deliver(provider.session, reply.from, reply.text);
  provider.stop();
  await sleep(LINK_LOSS_MS);
  const queued = await submit(SPOOLED.queued, 'Waiting in the spool');
  const keyed = await submit(SPOOLED.keyed, 'Waiting with a key', { 'idempotency-key': 'order-18' });
  return { recordedAt: new Date().toISOString(), sent, queued, keyed, reply };
}

async function exchange(origin, { method, path, headers, body }, id = '') {
  const later = new Date(Date.now() + 3_600_000).toISOString();
  const answer = await globalThis.fetch(origin + path.replace('{id}', id), {
    method,
    headers,
    body: body?.replace('{later}', later),
  });
  const text = await answer.text();
  return {
    status: answer.status,
    mediaType: answer.headers.get('content-type')?.split(';')[0] ?? null,
    headers: ['retry-after', 'www-authenticate'].filter((name) => answer.headers.has(name)),
    body: text === '' ? null : JSON.parse(text),
  };
}
