import { spawnSync } from 'node:child_process';
import { chmod } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { fetchPage, type PageRequest } from '../../../apps/node-agent/src/testing/fetch-page.js';
import { canServe, WebRig } from '../../../apps/node-agent/src/testing/web-rig.js';
import { startStockApache, type StockApache } from './stock-apache.js';
import { FILES, REQUESTS, UNREADABLE } from './varied-site.js';

type Answers = Record<string, string>;

const HEADERS = ['content-range', 'content-encoding', 'set-cookie'];
/** Browsers treat both names of a type alike. */
const SYNONYMS: Readonly<Record<string, string>> = {
  'application/javascript': 'text/javascript',
  'text/xml': 'application/xml',
  'image/x-icon': 'image/vnd.microsoft.icon',
  'image/x-ms-bmp': 'image/bmp',
};

/** Our answer to each request that we answer differently on purpose. docs/requests.md lists these differences. */
const INTENDED: Answers = {
  '/plain/': '403',
  '/.env': '404',
  '/a%00.txt': '400',
};
const INTENDED_WITH_NGINX: Record<string, unknown> = {
  '/config.inc': '404',
  '/old.phtml': '404',
  '/app/missing': expect.stringContaining('"SCRIPT_NAME":"/app/index.php"'),
  '/htm%2Findex.htm': '200 text/html htm/index.htm',
  '/header.php?bytes=10000': '200 text/html;charset=UTF-8 sent',
  '/types/a.unknown': '200 application/octet-stream types/a.unknown',
  // For directories and missing files, other methods go to the application, of which this site has none at the top.
  ...Object.fromEntries(
    ['OPTIONS', 'PUT', 'DELETE'].flatMap((method) => [
      [`${method} /htm`, method === 'OPTIONS' ? '200' : '405'],
      [`${method} /htm/`, '404'],
      [`${method} /missing.txt`, '404'],
    ]),
  ),
  // nginx joins repeated headers since release 1.23.
  ...(canServe && spawnSync('/usr/sbin/nginx', ['-v']).stderr.includes('/1.22.')
    ? { 'a repeated header': expect.stringContaining('"HTTP_X_TAG":"b"') as unknown }
    : {}),
};
const INTENDED_WITH_APACHE: Answers = {
  '/config.inc': '403',
  // Scripts run with any mode, because this Apache runs as their owner.
  '/private.php': '200 text/html;charset=UTF-8 private.php',
};

/** Describes what a visitor would notice. The wording of a server's own error pages does not count. */
async function describeAnswer(port: number, host: string, page: PageRequest): Promise<string> {
  const known = page.headers === undefined ? {} : (await fetchPage(port, host, { path: page.path })).headers;
  const sent = JSON.stringify(page)
    .replace('$etag', known.etag?.replaceAll('"', String.raw`\"`) ?? '')
    .replace('$modified', known['last-modified'] ?? '')
    .replace('SITE', host);
  const { status, headers, body } = await fetchPage(port, host, JSON.parse(sent) as PageRequest);
  if (headers.location !== undefined) {
    const { pathname, search } = new URL(headers.location, `http://${host}`);
    return `${status} ${decodeURI(pathname)}${search}`;
  }
  if (status >= 300 && !page.path.startsWith('/status.php')) return String(status);
  const type = (headers['content-type'] ?? 'no type').replace('; ', ';');
  const shown = (body === '' && page.method === 'OPTIONS') || status === 204 ? [] : [SYNONYMS[type] ?? type];
  return [status, ...shown, ...HEADERS.flatMap((name) => headers[name] ?? []), body.replaceAll(host, 'SITE')]
    .join(' ')
    .trim();
}

async function collectAnswers(port: number, host: string): Promise<Answers> {
  const answers: Answers = {};
  for (const [name, page] of Object.entries(REQUESTS)) answers[name] = await describeAnswer(port, host, page);
  return answers;
}

describe.skipIf(!canServe)("a varied site, compared with Debian's Apache", { timeout: 120_000 }, () => {
  let rig: WebRig;
  let stock: StockApache | undefined;
  let expected: Answers;

  beforeAll(async () => {
    rig = await WebRig.create();
    const sites = [
      await rig.createSite('nginx', 58_461, FILES),
      { ...(await rig.createSite('apache', 58_462, FILES)), usesApache: true },
    ];
    const roots = sites.map((site) => join(rig.homeOf(site), 'html'));
    for (const root of roots) for (const name of UNREADABLE) await chmod(join(root, name), 0o600);
    expect((await rig.serve(...sites)).failures).toEqual([]);
    stock = await startStockApache(join(rig.root, 'stock'), roots[0] ?? '');
    const { port } = stock;
    const servers = [[port, 'stock.example'] as const, [rig.httpPort, 'apache.example'] as const];
    for (const [at, host] of servers)
      await vi.waitFor(async () => expect((await fetchPage(at, host, { path: '/app/' })).status).toBe(200), 60_000);
    expected = await collectAnswers(port, 'stock.example');
  }, 300_000);
  afterAll(async () => {
    await stock?.stop();
    await rig.close();
  }, 60_000);

  it.each([
    ['nginx', INTENDED_WITH_NGINX],
    ['apache', INTENDED_WITH_APACHE],
  ])('differs with %s only as intended', async (user, intended) => {
    const answers = await collectAnswers(rig.httpPort, `${user}.example`);
    const differences = Object.entries(answers).filter(([name, answer]) => answer !== expected[name]);
    expect(Object.fromEntries(differences)).toEqual({ ...INTENDED, ...intended });
  });
});
