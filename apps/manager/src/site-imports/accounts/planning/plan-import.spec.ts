import { describe, expect, it } from 'vitest';
import type { AccountSurvey, SurveyedHost } from '#libs/contracts';
import type { Account, Plan } from '../../../accounts/model/account.js';
import { NO_TOTALS } from '../../../accounts/model/totals.js';
import type { Correction, ImportChoices } from '../../model/account-import.js';
import type { ImportFacts, PresentSite } from './import-facts.js';
import { keepProgress, listSteps } from './list-steps.js';
import { planImport } from './plan-import.js';

const MIB = 2 ** 20;
const host = (domain: string, root: string, more: Partial<SurveyedHost> = {}): SurveyedHost => ({
  domains: [domain],
  root,
  project: root,
  references: [],
  phpVersion: '7.4',
  apacheReason: null,
  unsupported: null,
  hasCertificate: false,
  ...more,
});
const wordpress = (root: string, database: string, user: string) => ({
  name: 'WordPress',
  file: `${root}/wp-config.php`,
  database,
  user,
  host: null,
});
const user = (name: string, ...databases: string[]) => ({ name, databases, isReadOnly: false });
const SIZES = { public_html: 100, 'public_html/shop': 30, news: 20, library: 5, notes: 1 };
const DATABASES = ['acme_main', 'acme_shop', 'acme_news', 'acme_unused'];

const SURVEY: AccountSurvey = {
  version: '1',
  madeAt: '2027-01-02T00:00:00.000Z',
  user: 'acme',
  email: null,
  homes: ['/home/acme'],
  hostKey: null,
  hosts: [
    host('acme.example', 'public_html'),
    host('shop.example', 'public_html/shop', { references: ['library'] }),
    host('news.example', 'news'),
  ],
  entries: ['library', 'news', 'notes', 'public_html'],
  sizes: Object.entries(SIZES).map(([path, megabytes]) => ({ path, bytes: megabytes * MIB })),
  applications: [
    wordpress('public_html/old/copy', 'acme_shop', 'acme_s'),
    wordpress('public_html', 'acme_main', 'acme_m'),
    wordpress('public_html/shop', 'acme_shop', 'acme_s'),
    wordpress('news', 'acme_news', 'acme_n'),
  ],
  databases: DATABASES.map((name) => ({ name, bytes: MIB })),
  databaseUsers: [
    user('acme', ...DATABASES),
    user('acme_m', 'acme_main'),
    user('acme_s', 'acme_shop'),
    user('acme_n', 'acme_news'),
  ],
  mail: [{ domain: 'shop.example', mailboxes: 3, forwarders: 1, bytes: 10 * MIB }],
  zones: ['acme.example'],
  cronJobs: [
    { path: 'public_html/shop', domain: null },
    { path: null, domain: 'news.example' },
    { path: null, domain: null },
  ],
  notes: [],
};
const FACTS: ImportFacts = {
  account: null,
  plan: null,
  totals: NO_TOTALS,
  sites: [],
  takenSiteNames: new Set(),
  claims: [],
  phpVersions: ['7.4', '8.2'],
  databaseServices: [{ id: 'service', name: 'main' }],
  hasMailService: true,
  hasDnsService: true,
  store: { name: 'main', freeBytes: null },
};
const plan = (choices: ImportChoices = {}, facts: Partial<ImportFacts> = {}, survey: Partial<AccountSurvey> = {}) =>
  planImport({ ...SURVEY, ...survey }, choices, { ...FACTS, ...facts });
const corrected = (...corrections: Correction[]) => plan({ corrections });
const databasesOf = ({ sites }: ReturnType<typeof plan>) =>
  sites.map(({ databases }) => databases.map(({ name }) => name));
const limitedTo = (spec: object) => ({ plan: { id: 'plan', name: 'small', spec } as Plan });
const ACCOUNT = { id: 'account', name: 'acme', plan: null, spec: { state: 'active' } } as Account;
const present = (more: Partial<PresentSite>): PresentSite => ({
  name: 'news',
  domains: ['news.example'],
  accountId: null,
  documentRoot: 'news',
  usesApache: false,
  phpVersion: '8.2',
  formerUser: null,
  importId: null,
  sourceMadeAt: null,
  objects: [],
  ...more,
});

describe(planImport.name, () => {
  it('gives each domain its own files, database, user, mail and jobs, and the main domain the rest', () => {
    const planned = plan();
    expect(planned).toMatchObject({ account: 'acme', isNewAccount: true, obstacles: [] });
    expect(planned.warnings).toEqual([expect.stringContaining('No known application uses the database acme_unused')]);
    expect(planned.sites).toMatchObject([
      {
        name: 'acme',
        includes: ['public_html', 'notes'],
        excludes: ['public_html/shop'],
        bytes: 71 * MIB,
        cronJobs: [2],
        zones: ['acme.example'],
      },
      {
        name: 'shop',
        includes: ['public_html/shop', 'library'],
        excludes: [],
        bytes: 35 * MIB,
        cronJobs: [0],
        mail: [{ mailboxes: 3 }],
      },
      { name: 'news2', documentRoot: 'news', phpVersion: '7.4', cronJobs: [1], applications: ['WordPress'] },
    ]);
    expect(databasesOf(planned)).toEqual([['acme_main', 'acme_unused'], ['acme_shop'], ['acme_news']]);
    expect(planned.sites[0]?.databaseUsers).toEqual([
      { name: 'acme', databases: ['acme_main', 'acme_unused'] },
      { name: 'acme_m', databases: ['acme_main'] },
    ]);
  });

  it('keeps the databases of a user together, so that both of its applications can log in', () => {
    const applications = [wordpress('news', 'acme_news', 'acme_m'), wordpress('public_html', 'acme_main', 'acme_m')];
    const planned = plan({}, {}, { applications, databaseUsers: [user('acme_m', 'acme_main', 'acme_news')] });
    expect(planned.sites[0]?.databaseUsers).toEqual([{ name: 'acme_m', databases: ['acme_main', 'acme_news'] }]);
    expect(planned.sites[2]).toMatchObject({ databases: [] });
    expect(planned.warnings.join()).toContain(
      'news.example uses the database acme_news, which the site of acme.example owns',
    );
  });

  it('follows the corrections, of which one can be "no database"', () => {
    const planned = corrected(
      { domain: 'acme.example', databases: ['acme_main'], name: 'first', phpVersion: '8.2', usesApache: true },
      { domain: 'shop.example', databases: [] },
      { domain: 'news.example', databases: ['acme_news', 'acme_unused'], paths: ['library', 'missing'] },
    );
    expect(planned.sites[0]).toMatchObject({ name: 'first', phpVersion: '8.2', usesApache: true });
    expect(databasesOf(planned)).toEqual([['acme_main'], [], ['acme_news', 'acme_unused']]);
    for (const part of ['acme_shop is not imported', 'each get a copy of library', 'missing is not imported'])
      expect(planned.warnings.join()).toContain(part);
  });

  it('gives nobody the files, databases and jobs of a skipped domain, but leaves a subdomain with its parent', () => {
    const skipped = corrected({ domain: 'shop.example', isSkipped: true }, { domain: 'news.example', isSkipped: true });
    expect(skipped.sites).toMatchObject([
      { includes: ['public_html', 'notes'], excludes: ['public_html/shop'], cronJobs: [2] },
    ]);
    expect([databasesOf(skipped), skipped.warnings.at(-1)]).toEqual([
      [['acme_main', 'acme_unused']],
      expect.stringContaining('mail of shop.example'),
    ]);
    const hosts = [
      host('acme.example', 'public_html'),
      host('shop.acme.example', 'public_html/shop', { apacheReason: 'public_html/shop/.htaccess' }),
    ];
    const merged = plan({ corrections: [{ domain: 'shop.acme.example', isSkipped: true }] }, {}, { hosts });
    expect([merged.sites[0]?.excludes, databasesOf(merged)]).toEqual([[], [DATABASES]]);
    expect(merged.sites[0]?.usesApache).toBe(true);
  });

  it('leaves a database with the site that an earlier import gave it, and notices an older source', () => {
    const earlier = {
      accountId: 'account',
      formerUser: 'acme',
      objects: ['database acme_unused'],
      sourceMadeAt: new Date('2027-01-03'),
    };
    const planned = plan({}, { account: ACCOUNT, sites: [present(earlier)] });
    expect([databasesOf(planned)[2], planned.isOlderSource]).toEqual([['acme_news', 'acme_unused'], true]);
  });

  it('warns before it points an application away from another database server, and can leave it there', () => {
    const applications = [
      { ...wordpress('news', 'acme_news', 'acme_n'), host: { text: 'db.cloud.example', offset: 9 } },
    ];
    const moved = plan({}, {}, { applications });
    expect([moved.sites[2]?.hostSettings.length, moved.warnings.join()]).toEqual([
      1,
      expect.stringContaining('connects to db.cloud.example'),
    ]);
    expect(
      plan({ corrections: [{ domain: 'news.example', databases: [] }] }, {}, { applications }).sites[2]?.hostSettings,
    ).toEqual([]);
  });

  it('warns of what will not work as it did', () => {
    const hosts = [
      host('acme.example', 'public_html', { phpVersion: '5.6' }),
      host('shop.acme.example', 'public_html/shop', { unsupported: 'Python' }),
    ];
    const { sites, warnings, obstacles } = plan({}, { hasMailService: false }, { hosts });
    expect([sites[0]?.phpVersion, obstacles]).toEqual(['7.4', []]);
    for (const part of [
      'lack PHP 5.6',
      'is a Python application',
      'acme.example/shop/ will no longer',
      'no mail service',
    ])
      expect(warnings.join()).toContain(part);
  });

  it("warns if a site used the former server's default version of PHP", () => {
    const hosts = [host('acme.example', 'public_html', { phpVersion: null })];
    expect(plan({}, {}, { hosts }).warnings).toContainEqual(
      expect.stringContaining('work with the newest: acme.example'),
    );
  });

  it('reaches a document root with an unusual name through a link', () => {
    expect(plan({}, {}, { hosts: [host('acme.example', 'my pages')] }).sites[0]).toMatchObject({
      root: 'my pages',
      documentRoot: 'document-root',
    });
  });

  it('names all obstacles at once', () => {
    const facts = {
      account: ACCOUNT,
      sites: [present({})],
      claims: [{ kind: 'database', name: 'acme_shop', site: 'other' }],
    };
    expect(plan({ corrections: [{ domain: 'typo.example', phpVersion: '9.9' }] }, facts).obstacles).toEqual(
      [
        'Another account has the name acme',
        'no domain typo.example',
        'PHP 9.9',
        'other has or had a database named acme_shop',
        'news.example belongs to the site news',
      ].map((part) => expect.stringContaining(part) as string),
    );
  });

  it('replaces the data only of a site that an import of the same account has created', () => {
    const again = (site: Partial<PresentSite>) =>
      plan({}, { account: ACCOUNT, sites: [present({ accountId: 'account', formerUser: 'acme', ...site })] });
    expect(again({})).toMatchObject({
      obstacles: [],
      sites: [{ isNew: true }, { isNew: true }, { isNew: false, phpVersion: '8.2' }],
    });
    for (const site of [{ formerUser: null }, { formerUser: 'other' }, { accountId: 'other' }, { documentRoot: '' }])
      expect(again(site).obstacles).not.toEqual([]);
  });

  it('gives each database a quota without a disk limit too, and stops at a missing dump', () => {
    const databases = DATABASES.map((name, index) => ({ name, bytes: [200, 1, 1, 0][index]! * MIB }));
    const { sites, obstacles } = plan({}, {}, { databases });
    const quotas = sites.flatMap((site) => site.databases).map(({ quotaMegabytes }) => quotaMegabytes);
    expect(quotas.sort()).toEqual([1024, 1024, 1024, 2000]);
    expect(obstacles).toEqual([expect.stringContaining('acme_unused is empty or missing')]);
  });

  it('gives out quotas that hold the data and fit the plan, or says what exceeds the plan', () => {
    const { sites, obstacles } = plan({}, limitedTo({ diskMegabytes: 1000 }));
    const quotas = sites.flatMap((site) => [site, ...site.databases]);
    expect(obstacles).toEqual([]);
    for (const { bytes, quotaMegabytes } of quotas) expect(quotaMegabytes * MIB).toBeGreaterThan(bytes);
    expect(quotas.reduce((sum, { quotaMegabytes }) => sum + quotaMegabytes, 0)).toBeLessThan(1000);
    expect(plan({}, limitedTo({ diskMegabytes: 100, sites: 2, mailboxes: 2 })).obstacles).toEqual(
      ['allows 2 sites', 'allows 2 mailboxes', 'has only 100 MiB left'].map(
        (part) => expect.stringContaining(part) as string,
      ),
    );
  });
});

describe('the steps of an import', () => {
  const steps = listSteps(plan());
  const kinds = steps.map(({ goal }) => goal.kind);

  it('replace no data before all files are copied, and publish no page before its database is there', () => {
    expect(kinds.lastIndexOf('copy')).toBeLessThan(kinds.indexOf('databases'));
    expect(kinds.lastIndexOf('databases')).toBeLessThan(kinds.indexOf('publish'));
  });

  it('continue where a run has stopped', () => {
    const doneUntil = (end: number) => steps.map((step, index) => ({ ...step, isDone: index < end }));
    const open = (end: number) =>
      keepProgress(steps, doneUntil(end))
        .filter(({ goal, isDone }) => isDone !== true && goal.kind !== 'send')
        .map(({ title }) => title);
    expect(open(kinds.indexOf('mail'))).toEqual(['Import the mail of shop.example', 'Check that the sites are served']);
    expect(open(kinds.lastIndexOf('publish')).slice(0, 2)).toEqual([
      'Copy the files of news.example',
      'Publish news.example',
    ]);
  });
});
