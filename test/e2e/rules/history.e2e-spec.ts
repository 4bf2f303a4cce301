import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { problemOf } from '../harness/api-client.js';
import { requireAccepted } from '../harness/hosting-provider.js';
import { SampleCluster } from './support/sample-cluster.js';
import { readNewestRevision } from './support/snapshot.js';
import { locateSample } from './support/subjects.js';

let sample: SampleCluster;

beforeAll(async () => {
  sample = await SampleCluster.start();
});
afterAll(() => sample.stop());

async function patch(route: string, name: string, spec: object): Promise<number> {
  const { admin } = sample.cluster;
  await requireAccepted(admin.patch(await locateSample(admin, route, name), { spec }));
  return readNewestRevision(sample);
}

async function preview(verb: 'undo' | 'restore', number: number): Promise<string[]> {
  const answer = await sample.cluster.admin.post(`/revisions/${number}/${verb}?dryRun=true`, {});
  return (answer.body as { object: Schemas['RestoredView'] }).object.effects.map(({ text }) => text);
}

it('undoes two changes of one object, as its refusal advises', async () => {
  const { admin } = sample.cluster;
  const exported = await sample.export('--kinds', 'plan');
  const [first, second] = [
    await patch('/plans/{id}', 'small', { sites: 4 }),
    await patch('/plans/{id}', 'small', { sites: 5 }),
  ];
  expect(problemOf(await admin.post(`/revisions/${first}/undo`, {})).detail).toContain(
    `plan small (revision ${second})`,
  );
  for (const number of [second, first]) await requireAccepted(admin.post(`/revisions/${number}/undo`, {}));
  expect(await sample.export('--kinds', 'plan')).toEqual(exported);
});

it('says in words what an undo changes', async () => {
  expect(await preview('undo', await patch('/plans/{id}', 'small', { sites: 5 }))).toEqual([
    'Changes the plan small: Sites from 5 to 3.',
  ]);
  expect(await preview('undo', await patch('/sites/{id}', 'blog', { documentRoot: 'public' }))).toEqual([
    'Changes the site blog: document root from public to none.',
  ]);
});

it('names a changed password without showing anything of it', async () => {
  const number = await patch('/mailboxes/{id}', 'info@blog.example', { password: 'the next password' });
  expect(await preview('undo', number)).toEqual([expect.stringMatching(/^Changes the mailbox .*: Password\.$/)]);
});

it('names the loss of a site before everything else that a restore does', async () => {
  const former = await readNewestRevision(sample);
  await patch('/policies/{id}', 'web', { scheduler: 'rr' });
  await requireAccepted(
    sample.cluster.admin.post('/sites', {
      name: 'late',
      spec: { domains: ['late.example'], virtualIp: '198.51.100.81' },
    }),
  );
  const [first, ...others] = await preview('restore', former);
  expect(first).toBe('Deletes the site late.');
  expect(others).toContain('Changes the policy web: scheduler from rr to wrr.');
  expect((await sample.cli('revisions', 'restore', String(former), '--dry-run')).err).toContain(first);
});

it('names the real server in the title of its revision', async () => {
  await patch('/virtual-services/{id}/real-servers/{serverId}', 'shop/198.51.100.22:80', { weight: 9 });
  const title = 'shop on 198.51.100.22:80: weight 1 → 9';
  expect((await sample.cluster.admin.get('/revisions?limit=1')).body).toMatchObject({ items: [{ title }] });
});
