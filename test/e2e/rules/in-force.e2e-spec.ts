import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { EXIT } from '../../../apps/cli/src/exit-codes.js';
import type { ApiClient } from '../harness/api-client.js';
import { requireAccepted } from '../harness/hosting-provider.js';
import { outlastPatience, readEnd, readOperation, start } from './support/operation-states.js';
import type { PlayedAgent } from './support/played-agent.js';
import { answerQuestion, type Customer, SharedHosting, SOURCE } from './support/shared-hosting.js';

let hosting: SharedHosting;
let admin: ApiClient;
let shop: Customer;
let blog: Customer;
let last: PlayedAgent;

const readState = async (id: string) => (await readOperation(admin, id)).state;
const setAlias = ({ path, name }: Customer, alias: string) =>
  start(admin.patch(path, { spec: { domains: [`${name}.example`, `${alias}.${name}.example`] } }));
const stopPhp = ({ path }: Customer) => start(admin.patch(path, { spec: { php: false } }));

beforeAll(async () => {
  hosting = await SharedHosting.start(3);
  ({ admin } = hosting.cluster);
  last = hosting.agents[2]!;
  [shop, blog] = [await hosting.addCustomer('shop'), await hosting.addCustomer('blog')];
}, 300_000);
afterAll(() => hosting.stop());

describe('a change that a node has failed to apply', () => {
  const failures = [{ subject: 'shop', message: 'nginx refused it.', concerns: ['shop'] }];
  const failed = {
    outcome: 'failed',
    error: { code: 'apply-failed', message: 'shop: nginx refused it.' },
    result: { failures, failedSubject: 'shop' },
  } as const;
  const answerWith = (respond: PlayedAgent['respond']): void => {
    last.respond = respond;
    onTestFinished(() => void (last.respond = answerQuestion));
  };

  it.each([
    ['fails', 'still has', failures, 'failed'],
    ['succeeds', 'has lost', [], 'succeeded'],
  ])('%s if the node %s the fault when it confirms the next change', async (alias, _has, remaining, state) => {
    answerWith(() => null);
    const first = await setAlias(shop, alias);
    await expect.poll(() => last.open.size).toBe(1);
    const second = await setAlias(blog, alias);
    await expect.poll(() => last.open.size).toBe(2);
    const [older, newer] = last.open.keys();
    await last.answer(older!, failed);
    await last.answer(newer!, { result: { failures: remaining } });
    expect([(await readEnd(admin, first)).state, (await readEnd(admin, second)).state]).toEqual([state, 'succeeded']);
  });

  it('fails again when it is repeated, until the node applies it', async () => {
    answerWith(() => failed);
    const attempt = async () => (await readEnd(admin, await setAlias(shop, 'repeated'))).state;
    expect([await attempt(), await attempt()]).toEqual(['failed', 'failed']);
    answerWith(answerQuestion);
    expect(await attempt()).toBe('succeeded');
  });

  it('also fails again in a repeated apply, which has nothing left to store', async () => {
    const file = join(hosting.cluster.stores.dir, 'redirect.yaml');
    await writeFile(file, '{ kind: redirect, site: shop, name: old, spec: { path: /old, target: / } }');
    const attempt = async () => (await hosting.cli(admin.token!, 'apply', '-f', file, '--yes', '--wait')).status === 0;
    answerWith(() => failed);
    expect([await attempt(), await attempt()]).toEqual([false, false]);
    answerWith(answerQuestion);
    expect([await attempt(), await attempt()]).toEqual([true, true]);
  });
});

describe('while the agent of an app server hangs, and its nginx gets visitors', () => {
  const ids = { wave: '', carried: '', protection: '', overdue: '', import: '' };

  beforeAll(async () => {
    const [first] = hosting.agents as [PlayedAgent];
    const wiki = await hosting.addCustomer('wiki');
    last.isSilent = true;
    // It is the oldest change, because a test makes it older still.
    ids.overdue = await setAlias(blog, 'late');
    // Both changes wait for the first wave, so the later waves carry the second one in the operation of the first.
    first.respond = () => null;
    ids.wave = await stopPhp(shop);
    ids.carried = await stopPhp(blog);
    first.respond = answerQuestion;
    await first.resume();
    await outlastPatience(hosting.cluster, [last]);
    const spec = { path: '/private', user: 'anna', password: 'a password of anna' };
    ids.protection = await start(shop.owner.post('/protected-directories', { site: 'shop', name: 'private', spec }));
    ids.import = await start(admin.post(`${wiki.path}/import`, { source: SOURCE }));
    // An import waits ten seconds even for a node that is off.
    await sleep(13_000);
    await outlastPatience(hosting.cluster, [last]);
  }, 300_000);

  it.each([
    ['a protected directory', 'protection'],
    ['a change of PHP, which comes in waves', 'wave'],
    ['a change of PHP that the waves of another one have carried', 'carried'],
    ['an import, after which PHP is restarted', 'import'],
  ] as const)('the operation keeps running for %s', async (_title, key) => {
    expect(await readState(ids[key])).toBe('running');
  });

  it("the --wait of a site's owner times out, and says why", async () => {
    const { status, err } = await hosting.cli(shop.owner.token!, 'operations', 'follow', ids.protection, '--wait', '1');
    expect(status, err).toBe(EXIT.stillRunning);
    expect(err).toContain('Clients may still get the former state');
    const shown = JSON.stringify(await readOperation(shop.owner, ids.protection));
    expect(shown).toContain('A server did not answer');
    expect(shown).not.toContain('web-3');
  });

  it('an operation fails after a quarter of an hour, and says that its change is saved', async () => {
    const sql = `UPDATE command SET created_at = created_at - interval '16 minutes' WHERE operation_id = $1`;
    await hosting.cluster.database.rows(sql, [ids.overdue]);
    expect((await readEnd(admin, ids.overdue)).error?.message).toMatch(/is saved, but web-3 has not confirmed/);
  });

  it('a change succeeds once that node is drained', async () => {
    const { items: services } = (await admin.get('/virtual-services')).body as { items: { id: string }[] };
    for (const { id } of services) {
      const path = `/virtual-services/${id}/real-servers`;
      const { items } = (await admin.get(path)).body as { items: Schemas['RealServerView'][] };
      for (const server of items.filter(({ spec }) => spec.nodeId === last.machine.id))
        await requireAccepted(admin.patch(`${path}/${server.id}`, { spec: { adminState: 'drain' } }));
    }
    for (const id of [ids.protection, ids.wave, ids.carried, ids.import])
      expect((await readEnd(admin, id)).state).toBe('succeeded');
  });

  it('a change does not succeed before the nodes that work have had their turn', async () => {
    expect(await hosting.cli(admin.token!, 'cluster', 'rolling-apply', '--min-healthy', '2')).toMatchObject({
      status: 0,
    });
    // The new domain goes to all nodes at once, while PHP has to wait for a third healthy node.
    const spec = { domains: ['shop.example'], php: true };
    const id = await start(admin.patch(shop.path, { spec }));
    await expect.poll(async () => JSON.stringify(await readOperation(admin, id))).toContain('Done in');
    await outlastPatience(hosting.cluster, [last]);
    expect(await readState(id)).toBe('running');
  });
});
