import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { requireAccepted } from '../harness/hosting-provider.js';
import { type Json, readSampleDocuments, SampleCluster } from './support/sample-cluster.js';
import {
  expectNodeDocuments,
  expectSame,
  readNewestRevision,
  readNodeDocuments,
  settle,
  undoRevision,
} from './support/snapshot.js';
import { locateSample, SUBJECTS } from './support/subjects.js';

const OBJECTS = (await readSampleDocuments()).flat().flatMap((document) => {
  const subject = SUBJECTS.find(({ name, hasHistory }) => hasHistory && name === document['kind']);
  const name = String(document['name'] ?? (document['spec'] as Json)['address']);
  return subject?.route.includes('{') === true ? [{ kind: subject.name, name, route: subject.route, document }] : [];
});

/** The deleted sites are archived, and still use these objects. Their kinds have other samples. */
const STILL_USED = ['account acme', 'plan small', 'database-service main', 'store main', 'address 198.51.100.81'];

let sample: SampleCluster;

beforeAll(async () => {
  sample = await SampleCluster.startEmpty();
  const settings = { kind: 'sms-settings', spec: { country: 'GB' } };
  expect(await sample.apply([settings], '--yes')).toMatchObject({ status: 0 });
});
afterAll(() => sample.stop());

/** Runs the action and undoes it. For the tests that follow, it then undoes the undo. */
async function expectUndoable(action: () => Promise<unknown>): Promise<void> {
  await settle(sample);
  const [exported, documents] = [await sample.export(), await readNodeDocuments(sample)];
  const number = (await readNewestRevision(sample)) + 1;
  await action();
  await settle(sample);
  expect(await readNewestRevision(sample), 'one action is one revision').toBe(number);
  expect.soft((await undoRevision(sample, number)).effects, 'the undo says what it changes').not.toEqual([]);
  expectSame('the export', exported, await sample.export());
  await expectNodeDocuments('the nodes', sample, documents);
  await undoRevision(sample, number + 1);
}

describe('an undo takes back the creation of', () => {
  it.each(OBJECTS)('the $kind $name', ({ document }) =>
    expectUndoable(async () => {
      const { status, err } = await sample.apply([document], '--yes');
      expect(status, err).toBe(0);
    }),
  );
});

describe('an undo takes back the deletion of', () => {
  it.each(OBJECTS.filter(({ kind, name }) => !STILL_USED.includes(`${kind} ${name}`)).toReversed())(
    'the $kind $name',
    async ({ route, name }) => {
      const { admin } = sample.cluster;
      const path = await locateSample(admin, route, name);
      await expectUndoable(() => requireAccepted(admin.delete(path)));
    },
  );
});
