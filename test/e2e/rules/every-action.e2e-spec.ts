import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { differences } from '../../../apps/cli/src/apply/compare.js';
import { ACTIONS, send } from './support/actions.js';
import { type Json, SampleCluster } from './support/sample-cluster.js';
import {
  expectNodeDocuments,
  expectSame,
  readNewestRevision,
  readNodeDocuments,
  settle,
  undoRevision,
} from './support/snapshot.js';

let sample: SampleCluster;

beforeAll(async () => {
  sample = await SampleCluster.start();
});
afterAll(() => sample.stop());

async function readState() {
  await settle(sample);
  const { fenceDevices } = ((await sample.cluster.admin.get('/redundancy')).body as Schemas['RedundancyView']).status;
  return { exported: await sample.export(), documents: await readNodeDocuments(sample), fenceDevices };
}

it.each(ACTIONS)('takes back $title', async ({ before = [], request, opposite, keptKind }) => {
  const first = await readNewestRevision(sample);
  try {
    for (const one of before) await send(sample, one);
    const former = await readState();
    const number = (await readNewestRevision(sample)) + 1;
    await send(sample, request);
    expect(differences(former, await readState()), 'the effect of the action').not.toEqual([]);
    if (opposite === undefined) {
      expect(await readNewestRevision(sample), 'one action is one revision').toBe(number);
      const { effects, hint } = await undoRevision(sample, number);
      expect.soft(effects, 'the undo says what it changes').not.toEqual([]);
      if (keptKind !== undefined) expect.soft(hint, 'the undo says what it keeps').not.toBe('');
    } else await send(sample, opposite);
    await expectNodeDocuments('the nodes', sample, former.documents);
    const { exported, fenceDevices } = await readState();
    const restored = (documents: readonly Json[]): Json[] => documents.filter(({ kind }) => kind !== keptKind);
    expectSame('the export', restored(former.exported), restored(exported));
    expectSame('the fence devices', former.fenceDevices, fenceDevices);
  } finally {
    await sample.cluster.admin.post(`/revisions/${first}/restore`, {});
  }
});
