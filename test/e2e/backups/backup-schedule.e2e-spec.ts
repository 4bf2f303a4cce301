import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { RevisionRepository } from '../../../apps/manager/src/changes/model/revision.repository.js';
import { RollBack } from '../../../apps/manager/src/changes/revisions/confirmation/roll-back.js';
import { TestCluster } from '../harness/cluster.js';
import { runCli } from '../redundancy/command-line.js';

const LONG = { keptDays: 60, keptWeeks: 8, keptMonths: 12 };

let cluster: TestCluster;

const cli = (line: string, expected = 0): Promise<string> => runCli(cluster.manager, cluster.stores, line, expected);

async function readSpecs(): Promise<object[]> {
  const { items } = (await cluster.admin.get('/backup-schedules')).body as { items: Schemas['BackupScheduleView'][] };
  return items.map(({ spec }) => spec);
}

/** Returns the number of the change's revision. */
async function change(line: string): Promise<number> {
  await cli(`backups schedules ${line}`);
  const { items } = (await cluster.admin.get('/revisions')).body as { items: { number: number }[] };
  return Math.max(...items.map(({ number }) => number));
}

beforeAll(async () => {
  cluster = await TestCluster.start();
  await cluster.setUp();
  await cli('login');
});
afterAll(() => cluster.stop());

describe('the backup schedule', () => {
  it('is removed by an undo if the default keeps as much', async () => {
    await cli(`revisions undo ${await change('add nightly --kept-days 7')}`);
    expect(await readSpecs()).toEqual([]);
  });

  it('keeps its backups when a change is undone, and says so', async () => {
    await change('add nightly --time 03:00 --kept-days 7');
    const number = await change('update nightly --time 04:00 --kept-days 60 --kept-weeks 8 --kept-months 12');
    const output = await cli(`revisions undo ${number}`);
    expect(await readSpecs()).toEqual([{ time: '03:00', ...LONG }]);
    expect(output).toContain('keeps 60 daily, 8 weekly and 12 monthly backups');
  });

  it('gets a longer retention back by an undo', async () => {
    await cli(`revisions undo ${await change('update nightly --kept-months 1')}`);
    expect(await readSpecs()).toMatchObject([LONG]);
  });

  it('keeps its backups when an unconfirmed change is rolled back', async () => {
    const number = await change('update nightly --kept-months 24 --confirm-within 300');
    const { app } = cluster.manager;
    const revision = await app.get(RevisionRepository, { strict: false }).get(number);
    await app.get(RollBack, { strict: false }).revertRevision(revision, 'It was not confirmed.');
    expect(await readSpecs()).toMatchObject([{ keptMonths: 24 }]);
  });

  it('is deleted only after its weekly and monthly backups were given up', async () => {
    expect(await cli('backups schedules remove nightly', 5)).toContain('weekly and monthly backups');
    await change('update nightly --kept-days 7 --kept-weeks 0 --kept-months 0');
    await cli(`revisions undo ${await change('remove nightly')}`);
    expect(await readSpecs()).toMatchObject([{ keptDays: 30 }]);
  });

  it('keeps its backups when a revision without it, or with an earlier schedule, is restored', async () => {
    const without = await change('remove nightly');
    await change('add nightly --time 05:00 --kept-days 60 --kept-weeks 8 --kept-months 12');
    await cli(`revisions restore ${without}`);
    expect(await readSpecs()).toEqual([{ time: '02:30', ...LONG }]);
    await cli(`revisions restore ${without - 1}`);
    expect(await readSpecs()).toEqual([{ time: '03:00', ...LONG }]);
  });
});
