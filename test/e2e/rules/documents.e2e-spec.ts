import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { EXIT } from '../../../apps/cli/src/exit-codes.js';
import { requireAccepted } from '../harness/hosting-provider.js';
import { type Json, readSampleDocuments, SampleCluster } from './support/sample-cluster.js';
import { expectSame } from './support/snapshot.js';
import { locateSample } from './support/subjects.js';

const SECRET = 'YSBzZWNyZXQgZnJvbSB0aGUgZW52aXJvbm1lbnQ=';
/** What an admin adds to an export for a new cluster, by the kind of document. */
const SECRETS: Readonly<Record<string, (spec: Json) => Json>> = {
  'certificate-authority': () => ({ eabHmacKeyFrom: 'SECRET' }),
  'database-service': ({ external }) => (external ? { external: { ...external, passwordFrom: 'SECRET' } } : {}),
  'dns-service': () => ({ keySecretFrom: 'SECRET' }),
  'sms-link': ({ transport }) =>
    (transport as Json)['kind'] === 'http' ? { transport: { ...(transport as Json), receiptKeyFrom: 'KEY' } } : {},
  ...Object.fromEntries(
    ['database-user', 'mail-relay', 'mailbox', 'protected-directory', 'sms-account', 'upload-account'].map((kind) => [
      kind,
      () => ({ passwordFrom: 'SECRET' }),
    ]),
  ),
};

const UNCHANGED = { status: 0, out: '', err: expect.stringContaining('already matches') as unknown };

let sample: SampleCluster;

beforeAll(async () => {
  sample = await SampleCluster.start();
});
afterAll(() => sample.stop());

it('an export makes the same configuration in an empty cluster', async () => {
  const exported = await sample.export();
  const other = await SampleCluster.startEmpty();
  try {
    Object.assign(other.environment, { SECRET, KEY: 'fedcba9876543210' });
    const completed = exported.map(({ spec, ...document }) => ({
      ...document,
      ...(document['kind'] === 'user' && { passwordFrom: 'ANNA_PASSWORD' }),
      spec: { ...(spec as Json), ...SECRETS[String(document['kind'])]?.(spec as Json) },
    }));
    const { status, out, err } = await other.apply(completed, '--yes', '--confirm-blast-radius');
    expect(status, err).toBe(0);
    expect(out).not.toContain(SECRET);
    const byTitle = (documents: readonly Json[]) =>
      Object.fromEntries(
        documents.map((one) => [JSON.stringify([one['kind'], one['name'] ?? one['node'] ?? one['spec']]), one]),
      );
    expectSame('the export', byTitle(exported), byTitle(await other.export()));
    expect(await other.apply(completed, '--dry-run', '--exit-code')).toEqual(UNCHANGED);
  } finally {
    await other.stop();
  }
});

it('documents that were written by hand change nothing the second time', async () => {
  const text = JSON.stringify((await readSampleDocuments()).flat());
  const documents = JSON.parse(
    text.replaceAll(/"(password|secret|keySecret|eabHmacKey|receiptKey)":/g, '"$1From":'),
  ) as Json[];
  expect(await sample.apply(documents, '--dry-run', '--exit-code')).toEqual(UNCHANGED);
});

it('a field that a document omits keeps its value', async () => {
  await sample.cli('sites', 'update', 'closed', '--document-root', 'public', '--php-memory', '32M');
  const ofFormerRelease = { kind: 'site', name: 'closed', spec: { domains: ['closed.example'], phpSettings: {} } };
  expect(await sample.apply([ofFormerRelease], '--dry-run', '--exit-code')).toMatchObject({ status: 0 });
  expect((await sample.export('--kinds', 'site'))[1]).toMatchObject({ spec: { documentRoot: 'public' } });
});

describe('a secret from the environment', () => {
  const user = { kind: 'database-user', site: 'blog', name: 'blog_report', spec: { databases: ['blog_wp'] } };

  it('is refused by the name of its variable if that is not set', async () => {
    const { status, err } = await sample.apply([{ ...user, passwordFrom: 'REPORT_PASSWORD' }], '--yes');
    expect([status, err]).toEqual([
      EXIT.refused,
      expect.stringContaining('"REPORT_PASSWORD", which is empty or not set'),
    ]);
  });

  it('can be named beside the spec, is never printed, and changes only on request', async () => {
    const documents = [{ ...user, passwordFrom: 'REPORT_PASSWORD' }];
    sample.environment['REPORT_PASSWORD'] = SECRET;
    for (const format of ['table', 'json']) {
      const { status, out, err } = await sample.apply(documents, '--dry-run', '--output', format);
      expect([status, `${out}${err}`.includes(SECRET)]).toEqual([0, false]);
    }
    expect(await sample.apply(documents, '--yes')).toMatchObject({ status: 0 });
    expect(await sample.apply(documents, '--dry-run', '--exit-code')).toMatchObject({ status: 0 });
    sample.environment['REPORT_PASSWORD'] = 'the next password';
    expect(await sample.apply(documents, '--dry-run', '--exit-code')).toMatchObject({ status: 0 });
    const { status, out } = await sample.apply(documents, '--dry-run', '--exit-code', '--update-secrets');
    expect([status, out.includes('the next password')]).toEqual([EXIT.differs, false]);
  });

  it('cannot be put into a field that others can read', async () => {
    const { status, err } = await sample.apply(
      [{ kind: 'site', name: 'blog', spec: { descriptionFrom: 'HOME' } }],
      '--yes',
    );
    expect([status, err]).toEqual([EXIT.refused, expect.stringContaining('descriptionFrom')]);
  });
});

describe.each([
  {
    kind: 'account',
    route: '/accounts/{id}',
    name: 'acme',
    suspension: { state: 'suspended', suspendReason: 'Unpaid.' },
  },
  { kind: 'site', route: '/sites/{id}', name: 'blog', suspension: { state: 'suspended' } },
  { kind: 'mailbox', route: '/mailboxes/{id}', name: 'info@blog.example', suspension: { isSuspended: true } },
])('an export from before the suspension of a $kind', ({ kind, route, name, suspension }) => {
  it('resumes it only if told to, and can apply the rest', async () => {
    const { admin } = sample.cluster;
    const path = await locateSample(admin, route, name);
    const exported = await sample.export('--kinds', kind);
    await requireAccepted(admin.patch(path, { tags: ['stage:drift'], spec: suspension }));

    const refused = await sample.apply(exported, '--yes');
    expect([refused.status, refused.err]).toEqual([EXIT.refused, expect.stringContaining(`would resume ${kind}`)]);
    expect((await admin.get(path)).body).toMatchObject({ tags: ['stage:drift'], spec: suspension });

    expect(await sample.apply(exported, '--yes', '--suspended', 'keep')).toMatchObject({ status: 0 });
    expect((await admin.get(path)).body).toMatchObject({ tags: [], spec: suspension });
    expect(await sample.apply(exported, '--dry-run', '--exit-code', '--suspended', 'keep')).toMatchObject({
      status: 0,
    });

    expect(await sample.apply(exported, '--yes', '--suspended', 'resume')).toMatchObject({ status: 0 });
    expect(await sample.export('--kinds', kind)).toEqual(exported);
  });
});
