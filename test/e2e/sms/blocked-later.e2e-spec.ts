import { ulid } from 'ulid';
import { describe, expect, it, type TestContext, vi } from 'vitest';
import { GatewayProcess } from './harness/gateway-process.js';
import { Provider } from './harness/provider.js';
import { ask } from './harness/sms-api.js';
import { linkTo, SmsCluster } from './harness/sms-cluster.js';

const [PHONE, OTHER_PHONE] = ['447700900123', '447700900124'];
const BLOCK_LISTS = [{ id: ulid(), name: 'complaints', entries: [PHONE] }];

const until = (read: () => unknown, expected: unknown) =>
  vi.waitFor(async () => expect(await read()).toEqual(expected), { timeout: 60_000, interval: 200 });

async function startGateway({ onTestFinished }: TestContext) {
  const provider = await new Provider().start();
  const link = linkTo(provider.transport(1));
  const cluster = await SmsCluster.start({ links: [link] });
  const file = await cluster.join('one');
  await cluster.configure({
    links: [{ ...link, nodeIds: [cluster.machineId('one')] }],
    keywords: [
      { id: ulid(), name: 'stop', order: 1, word: 'stop', numbers: [], action: { kind: 'opt-out', text: 'Done' } },
    ],
  });
  const gateway = await GatewayProcess.start(file);
  onTestFinished(async () => {
    await gateway.end('SIGKILL');
    await provider.stop();
    await cluster.stop();
  });
  await until(() => provider.binds, 1);
  const post = (to: string, text: string, more: object = {}) =>
    ask(gateway.ports.http, 'POST', '/messages', { to: `+${to}`, text, ...more });
  return {
    provider,
    cluster,
    post,
    texts: () => provider.sent.map(({ text }) => text),
    closeJournal: async () => {
      await cluster.closeJournal();
      await until(async () => (await ask(gateway.ports.http, 'GET', `/messages/${ulid()}`)).status, 503);
    },
    block: async () => {
      await cluster.configure({ blockLists: BLOCK_LISTS });
      // The gateway checks the recipient before this date, which it would refuse too.
      await until(async () => (await post(PHONE, 'probe', { sendAt: '2999-01-01T00:00:00Z' })).status, 403);
    },
    reasonOf: async (text: string) =>
      (
        await cluster.pool.query(
          'SELECT state, (history[cardinality(history)]).reason FROM sms.message WHERE body = $1',
          [text],
        )
      ).rows as unknown[],
  };
}

type Rig = Awaited<ReturnType<typeof startGateway>>;

/** Leaves one message for each phone waiting in the journal. The returned function makes them due. */
async function schedule({ post, cluster }: Rig): Promise<() => Promise<unknown>> {
  const sendAt = new Date(Date.now() + 3_600_000).toISOString();
  await post(PHONE, 'unwanted', { sendAt });
  await post(OTHER_PHONE, 'wanted', { sendAt });
  return () => cluster.pool.query('UPDATE sms.message SET due_at = now()');
}

describe('a message that is already waiting', () => {
  const BLOCKED = [{ state: 'failed', reason: 'its recipient is on the block list complaints' }];

  it('is not sent after its number is blocked', async (context) => {
    const rig = await startGateway(context);
    const makeDue = await schedule(rig);
    await rig.block();
    await makeDue();
    await until(() => rig.cluster.states(), { sent: 1, failed: 1 });
    expect([rig.texts(), await rig.reasonOf('unwanted')]).toEqual([['wanted'], BLOCKED]);
  });

  it('is not sent after a STOP, although the answer to the STOP is', async (context) => {
    const rig = await startGateway(context);
    const makeDue = await schedule(rig);
    await rig.provider.phone(PHONE, 'STOP');
    await until(rig.texts, ['Done']);
    await makeDue();
    await until(() => rig.cluster.states(), { sent: 2, failed: 1 });
    expect(rig.texts()).toEqual(['Done', 'wanted']);
    expect(await rig.reasonOf('unwanted')).toEqual([{ state: 'failed', reason: 'its recipient has opted out' }]);
  });

  it("in a gateway's spool is sent neither during the outage nor after it", async (context) => {
    const rig = await startGateway(context);
    await rig.closeJournal();
    let release = (): void => undefined;
    const released = new Promise<void>((resolve) => (release = resolve));
    rig.provider.answers = () => released.then(() => rig.provider.newId());
    await rig.post(OTHER_PHONE, 'fills the window');
    await rig.post(PHONE, 'unwanted');
    await rig.post(OTHER_PHONE, 'wanted');
    await rig.block();
    release();
    await until(rig.texts, ['fills the window', 'wanted']);
    await rig.cluster.openJournal();
    await until(() => rig.reasonOf('unwanted'), BLOCKED);
    expect(rig.texts()).toEqual(['fills the window', 'wanted']);
  });
});
