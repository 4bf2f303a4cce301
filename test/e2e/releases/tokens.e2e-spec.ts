import { afterEach, describe, expect, it } from 'vitest';
import { bearerHash, newBearer } from '../../../apps/manager/src/platform/secrets/bearer.js';
import { token as issueToken } from '../../../apps/manager/src/init/token.js';
import { newId } from '../../../apps/manager/src/platform/common/new-id.js';
import { TestDatabase } from '../harness/database.js';
import { TestManager } from '../harness/manager.js';
import { Release } from './release.js';

/** Each needs one of the scopes that release 0.2 added. */
const ROUTES_OF_0_2 = ['/stores', '/sites', '/sms/settings'];
const ADDED_BY_0_2 = ['storage:read', 'storage:write', 'sites:read', 'sites:write', 'sms:read', 'sms:write'];

let release: Release;
let database: TestDatabase;
let manager: TestManager;

async function openRelease(name: string): Promise<void> {
  release = await Release.open(name);
  database = await TestDatabase.connect(release.stores.postgres.url);
}

/** Stores a token of the admin as the release's API did: with a list, here all scopes of the release except some. */
async function insertToken(name: string, except: readonly string[]): Promise<string> {
  const secret = newBearer('token');
  await database.rows(
    `INSERT INTO api_token (id, revision, user_id, name, scopes, token_hash, expires_at)
     SELECT $1, 1, (SELECT id FROM app_user WHERE name = 'admin'), $2,
       ARRAY(SELECT scope FROM unnest(scopes) scope WHERE scope <> ALL($3) ORDER BY scope), $4, expires_at
     FROM api_token WHERE name = 'automation'`,
    [newId(new Date()), name, except, bearerHash(secret)],
  );
  return secret;
}

async function statusesWith(token: string): Promise<number[]> {
  const client = manager.stranger().with(token);
  return Promise.all(ROUTES_OF_0_2.map(async (path) => (await client.get(path)).status));
}

afterEach(async () => {
  await database.close();
  await manager.stop();
  await release.stores.stop();
});

describe('after an upgrade', () => {
  it('a token with every scope of release 0.1 gets the new scopes, and a shorter list does not', async () => {
    await openRelease('0.1');
    const everything = await insertToken('everything', []);
    const almost = await insertToken('almost', ['users:write']);
    manager = await TestManager.start(release.stores);
    expect(await statusesWith(release.facts.token)).toEqual([200, 200, 200]);
    expect(await statusesWith(everything)).toEqual([200, 200, 200]);
    expect(await statusesWith(almost)).toEqual([403, 403, 403]);
  });

  it('a token with every scope of release 0.2 has all scopes, and one that left out the scopes of 0.2 keeps its list', async () => {
    await openRelease('0.2');
    await insertToken('everything', []);
    const balancing = await insertToken('balancing', ADDED_BY_0_2);
    // The token of `directorate-manager token`, as it is in a cluster that went from 0.1 to 0.2.
    await database.rows(
      `UPDATE api_token SET scopes = (SELECT scopes FROM api_token WHERE name = 'balancing') WHERE name = 'automation'`,
    );
    manager = await TestManager.start(release.stores);
    expect(await statusesWith(release.facts.token)).toEqual([200, 200, 200]);
    expect(await statusesWith(balancing)).toEqual([403, 403, 403]);
    const marked = await database.rows('SELECT name FROM api_token WHERE has_all_scopes ORDER BY name');
    expect(marked).toEqual([{ name: 'automation' }, { name: 'everything' }]);
  });

  it('the token of `directorate-manager token` creates tokens that survive its replacement', async () => {
    await openRelease('0.4');
    manager = await TestManager.start(release.stores);
    // As in a cluster in which no token has created a token yet.
    await database.rows('UPDATE app_user SET may_rotate_tokens = false');
    const spec = { allScopes: true, expiresAt: new Date(Date.now() + 86_400_000).toISOString() };
    const created = await manager.stranger().with(release.facts.token).post('/tokens', { name: 'monitor', spec });
    await issueToken(manager.config, 'automation', new Date());
    expect(await statusesWith(release.facts.token)).toEqual([401, 401, 401]);
    expect(await statusesWith((created.body as { secret: string }).secret)).toEqual([200, 200, 200]);
  });
});
