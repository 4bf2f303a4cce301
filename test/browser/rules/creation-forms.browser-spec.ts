import type { Request } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { differences } from '../../../apps/cli/src/apply/compare.js';
import { readField } from '../../e2e/rules/support/field-change.js';
import { type Json, SampleCluster } from '../../e2e/rules/support/sample-cluster.js';
import { readNewestRevision } from '../../e2e/rules/support/snapshot.js';
import { SPECIAL_FIELDS } from '../../e2e/rules/support/special-fields.js';
import { tellPageOnFailure } from '../../shared/clients/browser.js';
import { expectRecorded, PATCH_SETTINGS, type Setting } from './support/api-settings.js';
import { nameSetSettings } from './support/changed-fields.js';
import { CREATION_FORMS, type CreationForm } from './support/creation-forms.js';
import { EDIT_FORMS, subjectOf } from './support/edit-forms.js';
import { type FormCluster, openPanel } from './support/form-cluster.js';
import { OpenForm } from './support/open-form.js';
import type { Control } from './support/page-script.js';
import { findSubject, FormWalk } from './support/walk-form.js';

type Listed = Json & { readonly id: string; readonly name: string };

let cluster: FormCluster;

beforeAll(async () => {
  cluster = await openPanel(await SampleCluster.startEmpty());
});
afterAll(() => cluster.stop());
beforeEach(() => tellPageOnFailure(cluster.page));

const list = async (path: string): Promise<Listed[]> =>
  ((await cluster.sample.cluster.admin.get(path)).body as { items: Listed[] }).items;

const findOldest = async (path: string): Promise<Listed | undefined> =>
  (await list(path)).toSorted((one, other) => one.id.localeCompare(other.id))[0];

const isCreation = (request: Request): boolean =>
  request.method() === 'POST' && !/dryRun=true|trial|\/try/.test(request.url());

async function saveAndLoseAnswer(form: OpenForm): Promise<void> {
  const { page } = cluster;
  await page.route('**/api/v1/**', async (route) => {
    if (!isCreation(route.request())) return route.continue();
    await route.fetch();
    await route.abort('connectionreset');
  });
  try {
    await Promise.all([page.waitForEvent('requestfailed', isCreation), form.saveButton.click()]);
  } finally {
    await page.unrouteAll({ behavior: 'ignoreErrors' });
  }
  await expect.poll(() => form.saveButton.getAttribute('class')).not.toContain('in-progress');
}

/** Returns the request's body. */
async function saveWithDoubleClick(form: OpenForm): Promise<Json> {
  const { page } = cluster;
  const [answer] = await Promise.all([
    page.waitForResponse((response) => isCreation(response.request())),
    form.saveButton.dblclick(),
  ]);
  expect.soft(answer.ok(), `the answer: ${answer.ok() ? '' : await answer.text()}`).toBe(true);
  return form.readPosted();
}

/** Opens the forms that edit the new object, and compares the inputs that they have in common with the first form. */
async function expectShownAgain(creation: CreationForm, sampleName: string, shown: readonly Control[]): Promise<void> {
  const edit = EDIT_FORMS.find((form) => subjectOf(form) === subjectOf(creation))!;
  const saved = await (await (await FormWalk.locate(cluster, edit, sampleName)).open(true)).read();
  const pairs = shown.flatMap(({ label, type, value, isEmpty }) => {
    const again = saved.find((control) => control.label === label && control.type === type);
    return isEmpty || again === undefined || type === 'password' ? [] : [{ label, value, saved: again.value }];
  });
  expect
    .soft(
      pairs
        .filter((pair) => pair.value !== pair.saved)
        .map((pair) => JSON.stringify(pair))
        .join(),
      'shown, but not saved',
    )
    .toBe('');
}

describe('a form creates what it shows, once', () => {
  it.each(CREATION_FORMS.map((form) => [form.title, form] as const))('%s', async (title, creation) => {
    const { name: subject, route, hasHistory } = findSubject(creation);
    const [site, service] = [await findOldest('/sites'), await findOldest('/virtual-services')];
    const url = creation.page.replace('$siteId', site?.id ?? '').replace('$id', service?.id ?? '');
    const path = route.replace(/\/\{\w+\}$/, '').replace('{id}', service?.id ?? '');
    // The forms start from the lists that the panel has, and those must have the objects of the last test.
    await cluster.page.reload();
    await cluster.page.locator('main h1').waitFor();
    const form = await OpenForm.open(cluster.page, url, creation.steps, creation.within);
    const [shown, before, revision] = [await form.read(), await list(path), await readNewestRevision(cluster.sample)];

    // The wizard sees that its service exists, and then refuses to save again.
    if (creation.within === undefined) await saveAndLoseAnswer(form);
    const body = await saveWithDoubleClick(form);

    const created = (await list(path)).filter(({ id }) => before.every((other) => other.id !== id));
    expect(created.length, 'new objects').toBe(1);
    expect.soft(await readNewestRevision(cluster.sample), 'revisions').toBe(revision + Number(hasHistory));
    const [object] = created as [Listed];
    const replaced = differences({}, { spec: body['spec'] }).filter(({ field, after }) => {
      const saved = readField(object, field) ?? after;
      return after !== '' && typeof after !== 'object' && saved !== after;
    });
    expect
      .soft(
        replaced.map(({ field }) => field),
        'sent, but saved with another value',
      )
      .toEqual([]);
    await expectShownAgain(
      creation,
      subject === 'real-server' ? `${service?.name}/${object.name}` : object.name,
      shown,
    );
    // A request also has constants, so it proves nothing about the settings that an edit form must have.
    const isFixed = (setting: Setting): boolean =>
      !PATCH_SETTINGS.has(setting) || SPECIAL_FIELDS[subject]?.[setting.slice(subject.length + 1)]?.isFixed === true;
    const settings = nameSetSettings(subject, {}, body).filter(isFixed);
    expectRecorded(`create ${title}`, settings);
  });
});
