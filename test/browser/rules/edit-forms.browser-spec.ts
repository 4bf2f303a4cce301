import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { texts } from '../../../apps/panel/src/texts/index.js';
import { SampleCluster } from '../../e2e/rules/support/sample-cluster.js';
import { tellPageOnFailure } from '../../shared/clients/browser.js';
import { expectFit } from '../harness/looks.js';
import { EDIT_FORMS } from './support/edit-forms.js';
import { addUnusualObjects, type FormCluster, openPanel } from './support/form-cluster.js';
import { expectRecorded, type Setting } from './support/api-settings.js';
import { FormWalk } from './support/walk-form.js';

let cluster: FormCluster;

beforeAll(async () => {
  cluster = await openPanel(await SampleCluster.start());
  await addUnusualObjects(cluster.sample);
});
afterAll(() => cluster.stop());
beforeEach(() => tellPageOnFailure(cluster.page));

// A form with seven health checks has 150 inputs.
describe('a form changes only what its user changes', { timeout: 600_000 }, () => {
  it.each(EDIT_FORMS.map((form) => [form.title, form] as const))('%s', async (title, form) => {
    const settings: Setting[] = [];
    for (const [index, name] of (form.samples ?? [undefined]).entries()) {
      const walk = await FormWalk.locate(cluster, form, name);
      settings.push(...(await walk.tryInputs()));
      if (form.acts === undefined) await walk.expectUntouchedSave(index === 0 ? form.inherits : []);
    }
    expect(settings, 'what the form can set').not.toEqual([]);
    expectRecorded(`edit ${title}`, settings);
  });
});

describe('the largest forms fit wide and narrow windows', () => {
  const { health, pool } = texts.service.tabs;
  it.each([
    ['policy', 'unusual', health],
    ['policy', 'unusual', pool],
    ['virtual-service', 'unusual', texts.service.tabs.policy],
    ['director-settings: sync', undefined, null],
    ['director-settings: VRRP', undefined, null],
    ['store', 'outside', null],
  ])('%s %s %s', async (title, name, tab) => {
    const form = EDIT_FORMS.find((one) => one.title === title)!;
    await (
      await FormWalk.locate(cluster, { ...form, steps: [...form.steps, ...(tab === null ? [] : [tab])] }, name)
    ).open(true);
    await expectFit(cluster.page, `form-${title}-${tab ?? ''}`);
  });
});
