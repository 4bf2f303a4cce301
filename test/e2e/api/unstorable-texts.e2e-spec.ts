import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { problemOf } from '../harness/api-client.js';
import { apiRoutes } from '../harness/api-routes.js';
import type { TestCluster } from '../harness/cluster.js';
import { addOwnedSite, type OwnedSite, requireAccepted, startProvider } from '../harness/hosting-provider.js';
import { listStatedSizes, readApiDocument } from '../../shared/stated-sizes.js';

const ANY = { 'if-match': '*' };
const HALF_AN_EMOJI = 'a\ud83d';
const password = 'a password for the test';
/** These routes only store settings. Others would have the manager connect to the hosts that their examples name. */
const STORING =
  /^\/api\/v1\/(sites(?!.*proof)|cron-jobs|database|upload-acc|dns-|mail-(domains|forw|services)|mailboxes|tokens|users|virtual-services|policies|stores|change-sets|imports|sms\/(accounts|routes|keywords|block-lists|settings))/;
let cluster: TestCluster;
let site: OwnedSite;
let mailboxId: string;
const idsByList = new Map<string, string>();

const domainOfLength = (length: number): string =>
  `${'a'.repeat(length - 200)}.${`${'b'.repeat(63)}.`.repeat(3)}example`;

/** Returns a copy of `body` that has `text` at this place. */
function withText(body: unknown, [name, ...rest]: readonly string[], text: string): unknown {
  if (name === undefined) return text;
  const inner = withText(Reflect.get(Object(body) as object, name), rest, text);
  return name === '0' ? [inner] : { ...(body as object | undefined), [name]: inner };
}

/** Returns the id of an object in the list that a path such as `/sites/{id}/move` starts with. */
async function findId(path: string): Promise<string> {
  if (!path.includes('{')) return '';
  const list = path.slice(0, path.indexOf('/{'));
  const id =
    idsByList.get(list) ?? ((await cluster.admin.get(list)).body as { items?: { id: string }[] }).items?.at(-1)?.id;
  idsByList.set(list, id ?? site.id);
  return id ?? site.id;
}

beforeAll(async () => {
  cluster = await startProvider();
  site = await addOwnedSite(cluster, 'shop');
  const add = (list: string, name: string, spec: object) =>
    requireAccepted(site.owner.post(list, { site: 'shop', name, spec }));
  await add('/dns-zones', 'shop.example', {});
  await add('/databases', 'shop_wp', {});
  await add('/database-users', 'shop_wp', { password });
  await add('/upload-accounts', 'ada', { password });
  await add('/cron-jobs', 'nightly', { schedule: '@daily', command: 'true' });
  await add('/mail-forwarders', 'sales@shop.example', { destinations: ['info@shop.example'] });
  mailboxId = await add('/mailboxes', 'info@shop.example', { password });
});
afterAll(() => cluster.stop());

describe('a text that cannot be stored', () => {
  it('is refused with the name of its field, while a whole emoji is accepted', async () => {
    const reply = (replyText: string) => site.owner.patch(`/mailboxes/${mailboxId}`, { spec: { replyText } }, ANY);
    expect(problemOf(await reply(HALF_AN_EMOJI))).toMatchObject({
      status: 400,
      detail: expect.stringContaining('/spec/replyText') as string,
    });
    expect((await reply('a😀')).status).toBe(202);
  });

  it.each([HALF_AN_EMOJI, 'a\0b'])('causes no server error as %j in any field', { timeout: 600_000 }, async (text) => {
    const routes = await apiRoutes();
    const fields = listStatedSizes(readApiDocument()).filter(({ kind, path }) => kind === 'text' && STORING.test(path));
    const failed: string[] = [];
    expect(fields.length).toBeGreaterThan(300);
    for (const { method, path, pointer } of fields) {
      const { example } = routes.find((one) => one.path === path && one.method === method.toUpperCase()) ?? {};
      const template = path.slice('/api/v1'.length);
      // An example in full is often refused for another field, so a change has only the field under test.
      const body = withText(method === 'patch' ? {} : example, pointer.split('/').slice(1), text);
      const target = template.replaceAll(/\{\w+\}/g, await findId(template));
      const { status } = await cluster.admin[method as 'post' | 'put' | 'patch'](target, body as object, ANY);
      if (status === 500) failed.push(`${method} ${template} ${pointer}`);
    }
    expect(failed).toEqual([]);
  });

  it.each(['%00', '%ED%A0%BD'])(
    'causes no server error as %s in a path or a query',
    { timeout: 600_000 },
    async (text) => {
      const failed: string[] = [];
      for (const [path, methods] of Object.entries(readApiDocument().paths)) {
        if (!path.startsWith('/api/v1/') || !('get' in methods) || path.endsWith('/stream')) continue;
        const template = path.slice('/api/v1'.length);
        const { parameters = [] } = methods['get'] as { parameters?: { name?: string; in?: string }[] };
        const found = template.replaceAll(/\{\w+\}/g, await findId(template));
        const queries = parameters.filter((one) => one.in === 'query').map(({ name }) => `${found}?${name}=a${text}`);
        for (const target of [...queries, ...(found === template ? [] : [template.replaceAll(/\{\w+\}/g, text)])])
          if ((await cluster.admin.get(target)).status === 500) failed.push(target);
      }
      expect(failed).toEqual([]);
    },
  );
});

describe('a long domain', () => {
  const addDomain = (length: number, query = '') =>
    site.owner.patch(`${site.path}${query}`, { spec: { domains: ['shop.example', domainOfLength(length)] } });
  const addZone = (length: number) =>
    site.owner.post('/dns-zones', { site: 'shop', name: `zone-${length}`, spec: { domain: domainOfLength(length) } });

  it.each([221, 249, 253])('is refused with %i characters, also in a dry run', async (length) => {
    for (const query of ['?dryRun=true', ''])
      expect(problemOf(await addDomain(length, query)).detail).toContain('220 characters');
  });

  it('can have a zone with the longest length', async () => {
    await requireAccepted(addDomain(220));
    await requireAccepted(addZone(220));
  });

  it('stays editable if an earlier release has stored it, but gets no zone', async () => {
    const domains = ['shop.example', domainOfLength(249)];
    await cluster.database.rows('UPDATE site SET domains = $1', [domains]);
    await requireAccepted(site.owner.patch(site.path, { spec: { domains, description: 'Long' } }));
    expect(problemOf(await addZone(249)).detail).toContain('220 characters');
  });
});
