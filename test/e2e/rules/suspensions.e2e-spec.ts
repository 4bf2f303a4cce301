import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { KINDS } from '#libs/kinds';
import { newestDocuments } from '../harness/documents.js';
import { requireAccepted } from '../harness/hosting-provider.js';
import { SampleCluster } from './support/sample-cluster.js';
import { readNewestRevision } from './support/snapshot.js';
import { locateSample } from './support/subjects.js';

let sample: SampleCluster;
let first: number;

beforeAll(async () => {
  sample = await SampleCluster.start();
});
afterAll(() => sample.stop());
beforeEach(async () => {
  first = await readNewestRevision(sample);
});
afterEach(() => sample.cluster.admin.post(`/revisions/${first}/restore`, {}));

async function patch(list: string, name: string, spec: object): Promise<void> {
  const { admin } = sample.cluster;
  await requireAccepted(admin.patch(await locateSample(admin, `/${list}/{id}`, name), { spec }));
}

/** The state of the site `blog` in the API, and in the document of an app server. */
async function readStates(): Promise<unknown[]> {
  const { admin, manager } = sample.cluster;
  const { id, spec } = (await admin.get(await locateSample(admin, '/sites/{id}', 'blog'))).body as Schemas['SiteView'];
  const document = new Map(await newestDocuments(manager)).get(sample.findNodeId('web-1'));
  return [spec.state, document?.sections?.sites?.served.find((site) => site.id === id)?.state];
}

it('a site that was suspended for its own reason stays so when its account is resumed', async () => {
  await patch('sites', 'blog', { state: 'suspended' });
  for (const state of ['suspended', 'active']) await patch('accounts', 'acme', { state });
  await expect.poll(readStates).toEqual(['suspended', 'suspended']);
});

it('a site follows the state of the account to which it moves', async () => {
  await patch('accounts', 'acme', { state: 'suspended' });
  await patch('sites', 'blog', { account: 'other' });
  await expect.poll(readStates).toEqual(['active', 'active']);
  await patch('sites', 'blog', { account: 'acme' });
  await expect.poll(readStates).toEqual(['suspended', 'suspended']);
});

it('an admin can delete everything of a suspended site without resuming it', async () => {
  const { admin } = sample.cluster;
  await patch('accounts', 'acme', { state: 'suspended' });
  for (const { path } of KINDS.filter(({ owner }) => owner === 'site').toReversed()) {
    const list = path!.replace('/api/v1', '');
    const { status, text } = await admin.delete(await locateSample(admin, `${list}/{id}`));
    expect.soft(status, `${list}: ${text}`).toBe(202);
  }
  await requireAccepted(admin.delete(await locateSample(admin, '/sites/{id}', 'blog')));
});

it('a restore of the configuration says that it would resume a suspended customer', async () => {
  await patch('accounts', 'acme', { state: 'suspended' });
  const { err } = await sample.cli('revisions', 'restore', String(first), '--dry-run');
  expect(err).toMatch(/account acme.*suspended to active/);
});
