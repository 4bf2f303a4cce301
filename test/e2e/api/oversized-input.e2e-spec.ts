import { writeFile } from 'node:fs/promises';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { run } from '../../../apps/cli/src/run.js';
import { type ApiClient, type ProblemBody, problemOf } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import type { TestManager } from '../harness/manager.js';
import { listStatedSizes, readApiDocument, type StatedSize } from '../../shared/stated-sizes.js';
import type { Stores } from '../harness/stores.js';

const MEBIBYTE = 1024 * 1024;
const SOME_ID = '01J9Z3N8Q4W7Y2T5R6V0X1B3CA';

let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;

beforeAll(async () => {
  cluster = await TestCluster.start({ settings: { DIRECTORATE_REQUESTS_PER_MINUTE: '1000000' } });
  ({ stores, manager, admin } = cluster);
});
afterAll(() => cluster.stop());

const many = <T>(count: number, make: (index: number) => T): T[] =>
  Array.from({ length: count }, (_, index) => make(index));

/** Sends without a socket, so that a refusal cannot arrive while the body is still being written. */
async function send(method: string, url: string, body: unknown, token = admin.token): Promise<ProblemBody> {
  const answer = await manager.app.inject({
    method: method.toUpperCase() as 'POST',
    url,
    headers: {
      'content-type': 'application/json',
      'if-match': '*',
      ...(token === null ? {} : { authorization: `Bearer ${token}` }),
    },
    payload: JSON.stringify(body),
  });
  return answer.json();
}

async function directorate(...args: string[]): Promise<{ status: number; err: string }> {
  let err = '';
  const { port } = manager.server.address() as AddressInfo;
  const status = await run(args, {
    environment: {
      DIRECTORATE_URL: `http://127.0.0.1:${port}`,
      DIRECTORATE_TOKEN: admin.token ?? '',
      DIRECTORATE_CLI_CONFIG: join(stores.dir, 'cli.yaml'),
    },
    streams: { out: () => undefined, err: (text) => void (err += text) },
    prompt: { isInteractive: false, secret: () => Promise.resolve(''), confirm: () => Promise.resolve(false) },
    sleep: async (ms) => sleep(ms),
  });
  return { status, err: status === 0 ? '' : err.slice(0, 1000) };
}

describe('the lists and texts of request bodies', () => {
  const stated = listStatedSizes(readApiDocument());
  const sizes = stated.filter(({ kind }) => kind !== 'file');
  const titleOf = ({ method, path, pointer }: StatedSize): string => `${method} ${path} ${pointer}`;

  /** Sends a value of this size. An unknown field makes sure that the request changes nothing. */
  function sendSized({ method, path, pointer, kind }: StatedSize, size: number): Promise<ProblemBody> {
    const value = kind === 'list' ? many(size, () => 'x') : 'x'.repeat(size);
    const segments = pointer.split('/').slice(1);
    const body = segments.reduceRight<unknown>((inner, name) => (name === '0' ? [inner] : { [name]: inner }), value);
    const url = path.replace('{number}', '1').replaceAll(/\{\w+\}/g, SOME_ID);
    return send(method, url, { notAField: true, ...(body as object) });
  }

  it('all have a maximum in the OpenAPI document', () => {
    expect(sizes.length).toBeGreaterThan(300);
    expect(sizes.filter(({ maximum }) => maximum === undefined).map(titleOf)).toEqual([]);
  });

  it('are files only in the uploads, which are streamed and limited by the free space', () => {
    expect(stated.filter(({ kind }) => kind === 'file').map(({ path }) => path)).toEqual([
      '/api/v1/sites/{id}/files/content',
      '/api/v1/nodes/{id}/import-files/content',
      '/api/v1/upgrade-packages',
    ]);
  });

  it('are refused by size above their maximum, and not at it', async () => {
    // Where a value has several forms, the largest maximum is the one that holds before the form is known.
    const largest = sizes.filter((one) =>
      sizes.every((other) => titleOf(other) !== titleOf(one) || (other.maximum ?? 0) <= (one.maximum ?? 0)),
    );
    const wrong: string[] = [];
    for (const size of new Map(largest.map((one) => [titleOf(one), one])).values()) {
      const { pointer, kind, maximum = 0 } = size;
      const isRefusedBySize = ({ errors = [] }: ProblemBody): boolean =>
        errors.some(
          (error) => error.pointer === pointer && /no more than|shorter than or|longer than/.test(error.message),
        );
      // A short text can be too long for its pattern, which has a message of its own.
      const above = await sendSized(size, kind === 'text' ? Math.max(maximum, 4096) + 1 : maximum + 1);
      if (!isRefusedBySize(above)) wrong.push(`${titleOf(size)} above ${maximum}: ${above.detail}`);
      if (isRefusedBySize(await sendSized(size, maximum))) wrong.push(`${titleOf(size)} at ${maximum}`);
    }
    expect(wrong).toEqual([]);
  }, 600_000);
});

describe('a body that is far too large', () => {
  it('with 300,000 sites gets one error, which names the limit', async () => {
    const { errors } = problemOf(await admin.post('/sites/bulk', { sites: many(300_000, () => ({})) }));
    expect(errors).toEqual([{ pointer: '/sites', message: 'must contain no more than 1000 elements' }]);
  });

  it('with 20,000 unknown fields gets a short answer', async () => {
    const answer = await admin.post('/sites', Object.fromEntries(many(20_000, (index) => [`field${index}`, 1])));
    expect(problemOf(answer).detail).toBe('The body has 20000 fields; an object may have at most 200.');
    expect(answer.text.length).toBeLessThan(1000);
  });

  it('with a huge field name does not get that name back', async () => {
    const answer = await admin.post('/sessions', { username: 'a', password: 'b', ['x'.repeat(500_000)]: 1 });
    expect(problemOf(answer).code).toBe('invalid-input');
    expect(answer.text.length).toBeLessThan(5000);
  });

  it.each([
    ['/sites/bulk', { sites: many(1000, () => ({})) }],
    [
      '/change-sets/apply',
      { title: 'x', items: many(1000, () => ({ action: 'create', resource: 'virtual-service', body: {} })) },
    ],
  ])('with thousands of errors gets the first 100 from %s', async (path, body) => {
    const { detail, errors } = problemOf(await admin.post(path, body));
    expect(errors).toHaveLength(100);
    expect(detail).toBe('More than 100 fields are not valid. Only the first 100 errors are listed.');
  });

  it.each([
    ['post', '/sites', 1],
    ['post', '/sms/block-lists', 16],
    ['patch', `/sms/block-lists/${SOME_ID}`, 16],
    ['post', '/change-sets/apply', 16],
    ['post', `/change-sets/${SOME_ID}/items`, 16],
  ])('is refused with the limit of %s %s', async (method, path, mebibytes) => {
    const { status, detail } = await send(method, `/api/v1${path}`, { x: 'x'.repeat(mebibytes * MEBIBYTE) });
    expect([status, detail]).toEqual([413, `The body is larger than ${mebibytes} MiB, the limit of this route.`]);
  });

  it('is refused before it is parsed when it comes without credentials', async () => {
    const body = { x: 'x'.repeat(2 * MEBIBYTE) };
    expect((await send('post', '/api/v1/sms/block-lists', body, null)).status).toBe(401);
    expect((await send('post', '/api/v1/change-sets/apply', body, null)).status).toBe(401);
    expect((await send('post', '/api/v1/sessions', body, null)).status).toBe(413);
  });

  it('cannot use the larger limit for millions of values', async () => {
    const { detail } = await send('post', '/api/v1/change-sets/apply', { x: many(2_000_000, () => ({})) });
    expect(detail).toBe('The body has more than 500000 values.');
  });

  it('is explained by the command line', async () => {
    const file = join(stores.dir, 'huge.txt');
    await writeFile(file, '+447700900123\n'.repeat(3_000_000));
    const { status, err } = await directorate('sms', 'blocked', 'add', 'huge', '--file', file);
    expect([status, err]).toEqual([1, expect.stringContaining('16 MiB')]);
  });
});

describe('a block list of 100,000 numbers', () => {
  const numbers = (prefix: string): string[] => many(100_000, (index) => `${prefix}${String(index).padStart(5, '0')}`);
  const pathOf = async (name: string): Promise<string> => {
    const { items } = (await admin.get(`/sms/block-lists?q=${name}`)).body as { items: { id: string }[] };
    return `/sms/block-lists/${items[0]?.id}`;
  };
  const expectStored = async (name: string, prefix: string): Promise<void> => {
    const { entries } = ((await admin.get(await pathOf(name))).body as { spec: { entries: string[] } }).spec;
    expect([entries.length, entries[0], entries.at(-1)]).toEqual([100_000, `${prefix}00000`, `${prefix}99999`]);
  };

  it('can be created, replaced and brought back by undo', async () => {
    const created = await admin.post('/sms/block-lists', { name: 'direct', spec: { entries: numbers('+4474001') } });
    expect(created.status).toBe(202);
    expect((await admin.patch(await pathOf('direct'), { spec: { entries: numbers('+4474002') } })).status).toBe(202);
    await expectStored('direct', '4474002');
    const { items } = (await admin.get('/revisions?limit=1')).body as { items: { number: number }[] };
    expect((await admin.post(`/revisions/${items[0]?.number}/undo`, {})).status).toBe(202);
    await expectStored('direct', '4474001');
  });

  it('can be an item of a change set', async () => {
    const { id } = (await admin.post('/change-sets', { title: 'Block numbers' })).body as { id: string };
    const body = { name: 'collected', spec: { added: numbers('+4474003').join('\r\n') } };
    const item = await admin.post(`/change-sets/${id}/items`, { action: 'create', resource: 'sms-block-list', body });
    expect(item.status).toBe(201);
    expect((await admin.post(`/change-sets/${id}/apply`, {})).status).toBe(202);
    await expectStored('collected', '4474003');
  });

  it('can be applied from a file', async () => {
    const file = join(stores.dir, 'blocked.yaml');
    const entries = numbers('+4474004').map((number) => `    - '${number}'\n`);
    await writeFile(file, `kind: sms-block-list\nname: applied\nspec:\n  entries:\n${entries.join('')}`);
    expect(await directorate('apply', '-f', file, '--yes')).toEqual({ status: 0, err: '' });
    await expectStored('applied', '4474004');
  });
});
