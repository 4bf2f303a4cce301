import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { SCOPES } from '../../../apps/manager/src/platform/actor/scopes.js';
import { type ApiClient, problemOf } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import type { TestManager } from '../harness/manager.js';

const expiresAt = new Date(Date.now() + 86_400_000).toISOString();

let cluster: TestCluster;
let manager: TestManager;
let admin: ApiClient;

async function createToken(
  creator: ApiClient,
  name: string,
  spec: object,
): Promise<{ readonly client: ApiClient; readonly view: Schemas['NewTokenView'] }> {
  const answer = await creator.post('/tokens', { name, spec: { expiresAt, ...spec } });
  expect(answer.status, answer.text).toBe(201);
  const view = answer.body as Schemas['NewTokenView'];
  return { client: creator.with(view.secret), view };
}

beforeAll(async () => {
  cluster = await TestCluster.start();
  ({ manager, admin } = cluster);
});
afterAll(() => cluster.stop());

describe('a token with all scopes', () => {
  it('gets a scope that did not exist when it was created, unlike a token with a complete list', async () => {
    const all = await createToken(admin, 'all', { allScopes: true });
    const listed = await createToken(admin, 'listed', { scopes: SCOPES });
    await manager.query(`UPDATE api_token SET scopes = array_remove(scopes, 'sms:read')`);
    expect((await all.client.get('/sms/settings')).status).toBe(200);
    expect((await listed.client.get('/sms/settings')).status).toBe(403);
    expect((await admin.get(`/tokens/${all.view.id}`)).body).toMatchObject({
      spec: { allScopes: true, scopes: SCOPES },
    });
  });

  it('never has more permissions than its user', async () => {
    const password = 'a one-time password';
    const added = await admin.post('/users', { name: 'reader', password, spec: { role: 'viewer' } });
    expect(added.status, added.text).toBe(201);
    const viewer = await manager.firstLogIn('reader', password, 'the password of the viewer');
    const { client } = await createToken(viewer, 'all', { allScopes: true });
    expect((await client.get('/nodes')).status).toBe(200);
    expect((await client.get('/users')).status).toBe(403);
    expect((await client.post('/addresses', { spec: { address: '192.0.2.81' } })).status).toBe(403);
  });

  it('cannot be created by a token with a list', async () => {
    const { client } = await createToken(admin, 'complete', { scopes: SCOPES });
    const refused = await client.post('/tokens', { name: 'wider', spec: { allScopes: true, expiresAt } });
    expect(problemOf(refused).code).toBe('forbidden');
  });

  it('can replace itself with a token of the same spec', async () => {
    const { client, view } = await createToken(admin, 'first', { allScopes: true });
    expect((await createToken(client, 'second', view.spec)).view.spec).toEqual(view.spec);
  });

  it.each([{}, { allScopes: false }, { allScopes: 'true' }, { allScopes: true, scopes: ['nodes:read'] }])(
    'is not created from the unclear spec %j',
    async (spec) => {
      const refused = await admin.post('/tokens', { name: 'unclear', spec: { ...spec, expiresAt } });
      expect(problemOf(refused).errors?.map(({ pointer }) => pointer)).toContain('/spec/scopes');
    },
  );
});
