/** One case of each rule whose whole walk is too slow for the gate. They share a cluster, which takes long to build. */
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { FaultPlay } from '../../e2e/rules/facts/fault-play.js';
import { tellPageOnFailure } from '../../shared/clients/browser.js';
import { WalkedCluster } from './buttons/support/walked-cluster.js';
import { EDIT_FORMS } from './support/edit-forms.js';
import { openFormPage } from './support/form-cluster.js';
import { FormWalk } from './support/walk-form.js';

let cluster: WalkedCluster;

const findForm = (title: string) => EDIT_FORMS.find((form) => form.title === title)!;

beforeAll(async () => {
  cluster = await WalkedCluster.start();
});
afterAll(() => cluster.stop());

it('a form changes only what its user changes', async () => {
  await using page = await openFormPage(cluster.browser, cluster.sample);
  tellPageOnFailure(page);
  const locate = (title: string, sample?: string) =>
    FormWalk.locate({ sample: cluster.sample, page }, findForm(title), sample);
  await (await locate('virtual-service', 'inheriting')).expectUntouchedSave(findForm('virtual-service').inherits);
  expect(await (await locate('cron-job')).tryInputs()).toContain('cron-job spec.command');
});

it("a site's owner is offered no button that the API refuses", async () => {
  const { refusals, pressCount } = await cluster.walk('owner', /^\/sites(\/\$siteId)?$/);
  expect(refusals).toEqual([]);
  expect(pressCount).toBeGreaterThan(5);
});

// This comes last, because it replaces the nodes.
it('all views give the same, true answer when a database node is off', async () => {
  const faults = await FaultPlay.start(cluster.sample);
  onTestFinished(() => faults.stop());
  await faults.expectOneAnswer({ off: ['db-1'] });
});
