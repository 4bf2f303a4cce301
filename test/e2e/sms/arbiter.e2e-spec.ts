import 'reflect-metadata';
import { once } from 'node:events';
import { Logger } from '@nestjs/common';
import { ulid } from 'ulid';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { LinkTerms } from '../../../apps/manager/src/sms/journal/link-terms.js';
import { Gateway } from '../../../apps/sms-gateway/src/gateway.js';
import { type LoneArbiter, startArbiter } from './harness/lone-arbiter.js';
import { Provider } from './harness/provider.js';
import { ask } from './harness/sms-api.js';
import { linkTo, SmsCluster } from './harness/sms-cluster.js';

const provider = new Provider();
const gateways = new Map<SmsCluster, Gateway>();
let first: SmsCluster;
/** A manager with a copy of the first one's database. */
let second: SmsCluster;
let arbiter: LoneArbiter;

async function startGateway(cluster: SmsCluster): Promise<void> {
  const gateway = new Gateway(await cluster.join('one'));
  // The other manager's gateway is out of reach, so it promises nothing.
  await cluster.configure({ gateways: [...cluster.section.gateways, { machineId: ulid(), name: 'cut-off' }] });
  gateways.set(cluster, gateway);
  await gateway.start(false);
}
async function send(cluster: SmsCluster, text: string): Promise<void> {
  const port = gateways.get(cluster)?.ports.http ?? 0;
  expect((await ask(port, 'POST', '/messages', { to: '+447700900123', text })).status).toBe(202);
}
const arrival = (text: string) => expect.poll(() => provider.sent.at(-1)?.text).toBe(text);
const epochIn = async ({ pool }: SmsCluster): Promise<number> =>
  (await pool.query<{ epoch: number }>('SELECT epoch::int FROM sms.link_term')).rows[0]?.epoch ?? 0;
const statusIn = async ({ pool }: SmsCluster): Promise<string> =>
  JSON.stringify((await pool.query('SELECT status FROM sms.gateway')).rows);

beforeAll(async () => {
  Logger.overrideLogger(['fatal']);
  const links = [linkTo((await provider.start()).transport(10))];
  [first, second] = await Promise.all([SmsCluster.start({ links }), SmsCluster.start({ links })]);
  arbiter = await startArbiter(first.stores.dir);
});
afterEach(() => expect(provider.mostBinds).toBe(1));
afterAll(async () => {
  arbiter.process.kill('SIGKILL');
  await once(arbiter.process, 'exit');
  await Promise.all([...gateways.values()].map((gateway) => gateway.stop()));
  await Promise.all([provider.stop(), first.stop(), second.stop()]);
});

describe('a link with one bind', () => {
  it('works before a new arbiter has answered, and is leased there from then on', async () => {
    arbiter.process.kill('SIGSTOP');
    first.arbiter = arbiter;
    await startGateway(first);
    await expect.poll(() => provider.binds).toBe(1);
    arbiter.process.kill('SIGCONT');
    await expect.poll(() => epochIn(first)).toBeGreaterThan(0);
    expect(await arbiter.store.read('sms-links/')).toMatchObject([{ value: first.machineId('one') }]);
    await send(first, 'leased');
    await arrival('leased');
  });

  it('is not assigned by a second manager until the first manager’s gateway has released it', async () => {
    const former = await epochIn(first);
    await second.closeJournal();
    await second.pool.query('INSERT INTO sms.link_term VALUES ($1, $2, $3)', [
      first.section.links[0]?.id,
      arbiter.id,
      former,
    ]);
    second.arbiter = arbiter;
    await second.openJournal();
    await startGateway(second);
    await expect.poll(() => statusIn(second)).toContain('another manager');
    await send(second, 'taken over');
    // The gateway trusts this journal for longer than the arbiter does, so only the end of the term makes it unbind.
    await first.closeJournal();
    await arrival('taken over');
    expect(await epochIn(second)).toBeGreaterThan(former);
  });

  it('gets messages only under its newest epoch, and its epoch never decreases', async () => {
    const terms = new LinkTerms(
      first.pool,
      () => Promise.resolve(arbiter),
      () => undefined,
    );
    const one = { linkId: ulid(), machineId: ulid() };
    const other = { ...one, machineId: ulid() };
    const give = async (holding: typeof one): Promise<number> => {
      await terms.renewTerms([holding]);
      return terms.verdictOn(holding).term?.epoch ?? 0;
    };
    const [old, between, newest] = [await give(one), await give(other), await give(one)];
    expect([terms.admits(one, old), terms.admits(other, between), terms.admits(one, newest)]).toEqual([
      false,
      false,
      true,
    ]);
    await first.pool.query('UPDATE sms.link_term SET epoch = epoch + 1000');
    await give(other);
    expect(terms.verdictOn(other).refusal).toContain('epoch is older');
  });

  it('pauses while the arbiter is down, and is leased in PostgreSQL after the arbiter is dissolved', async () => {
    arbiter.process.kill('SIGSTOP');
    await expect.poll(() => statusIn(second)).toContain('the arbiter is unreachable');
    await expect.poll(() => provider.binds).toBe(0);
    await send(second, 'waited');
    second.arbiter = null;
    await arrival('waited');
    expect(await epochIn(second)).toBe(0);
  });
});
