import * as fc from 'fast-check';
import { expect } from 'vitest';
import { differences } from '../../../../apps/cli/src/apply/compare.js';
import type { Json } from '../../../e2e/rules/support/sample-cluster.js';
import { expectSame, readNewestRevision } from '../../../e2e/rules/support/snapshot.js';
import { locateSample, type Subject, SUBJECTS } from '../../../e2e/rules/support/subjects.js';
import type { Setting } from './api-settings.js';
import { listChangedFields, nameSetSettings, overlay, withoutIndexes } from './changed-fields.js';
import { type EditForm, subjectOf } from './edit-forms.js';
import { COUPLED_FIELDS, INPUTS_WITHOUT_FIELD } from './exceptions.js';
import type { FormPage } from './form-cluster.js';
import { OpenForm } from './open-form.js';
import { proposeInputs } from './other-inputs.js';
import type { Control, HeldRequest } from './page-script.js';

const CLUSTER: Subject = { name: 'cluster', route: '/cluster', exportedAs: 'cluster', hasHistory: false };

export const findSubject = (form: { readonly title: string }): Subject =>
  [...SUBJECTS, CLUSTER].find(({ name }) => name === subjectOf(form))!;

export const pickSettings = ({ name, tags, spec }: Json): Json => ({ name, tags, spec });

/** Leaves out the fields that follow from another one of them. */
function withoutCoupled(subject: string, fields: readonly string[]): string[] {
  const names = fields.map(withoutIndexes);
  const coupled = ['spec.overrides', ...names.flatMap((name) => COUPLED_FIELDS[`${subject} ${name}`] ?? [])];
  return names.filter(
    (name) => !coupled.some((group) => `${name}.`.startsWith(`${group}.`) || name.startsWith(`${group}[`)),
  );
}

/** One form, opened for one object. */
export class FormWalk {
  /** The groups of fields, such as `spec.health`, for which the manager has accepted a dry run. */
  private readonly previewed = new Set<string>();

  private constructor(
    private readonly cluster: FormPage,
    private readonly form: EditForm,
    private readonly path: string,
    private readonly view: Json,
    private readonly sampleName: string,
  ) {}

  static async locate(cluster: FormPage, form: EditForm, sampleName = findSubject(form).sample): Promise<FormWalk> {
    const { admin } = cluster.sample.cluster;
    const path = await locateSample(admin, findSubject(form).route, sampleName);
    const view = (await admin.get(path)).body as Json;
    return new FormWalk(cluster, form, path, view, sampleName?.split('/').at(-1) ?? String(view['name']));
  }

  async open(isHeld: boolean): Promise<OpenForm> {
    const { page, steps, within, acts } = this.form;
    const id = /[0-9A-Z]{26}/.exec(this.path)?.[0] ?? '';
    const url = page.replace('$id', id).replace('$siteId', (this.view['siteId'] as string | undefined) ?? id);
    const named = steps.map((step) => (typeof step === 'string' ? step.replace('NAME', this.sampleName) : step));
    const form = await OpenForm.open(this.cluster.page, url, named, within, isHeld);
    if (acts !== 'button') await form.enter();
    return form;
  }

  /** Saves the form as it opens, with a double click. A form may also refuse to save while nothing has changed. */
  async expectUntouchedSave(inherits: readonly string[] = []): Promise<void> {
    const { page } = this.cluster;
    const before = await this.readState();
    const form = await this.open(false);
    const text = await form.root.textContent();
    for (const source of inherits) expect.soft(text, this.describe('says from where')).toContain(source);
    if (await form.saveButton.isDisabled()) {
      expect.soft(this.form.within, this.describe('cannot be saved untouched')).toBeDefined();
      return;
    }
    const answered = page.waitForResponse((response) => ['PATCH', 'PUT'].includes(response.request().method()));
    await form.saveButton.dblclick();
    const answer = await answered;
    expect.soft(answer.ok(), this.describe(`untouched: ${answer.ok() ? '' : await answer.text()}`)).toBe(true);
    expectSame(this.describe('untouched'), before, await this.readState());
  }

  /** Changes one input at a time, and checks what would be saved. Returns the settings that the inputs set. */
  async tryInputs(): Promise<Setting[]> {
    const stored = pickSettings(this.view);
    let form = await this.open(true);
    const opened = await (this.form.acts === 'button' ? form.takeHeld() : form.submitHeld());
    const base = overlay(stored, opened?.body ?? {});
    const settings = this.form.acts === undefined ? [] : nameSetSettings(subjectOf(this.form), stored, base);
    if (this.form.acts === 'button') return settings;
    const saved = (this.form.acts && opened && (await this.preview(opened))) ?? base;
    const controls = await form.read();
    const isOtherRadio = ({ type, group }: Control, at: number): boolean =>
      type === 'radio' && at !== controls.findIndex((one) => one.group === group && one.value === 'false');
    for (const control of controls.filter((one, at) => !isOtherRadio(one, at))) {
      settings.push(...(await this.tryInput(form, control, base, saved)));
      // Some inputs clear others, or turn an inherited value into the object's own.
      const chosen =
        control.type === 'radio'
          ? controls.findLast((one) => one.group === control.group && one.value === 'true')
          : control;
      await form.write(chosen?.label ?? '', chosen?.value ?? '');
      const isAsOpened =
        differences(controls, await form.read()).length === 0 &&
        differences(base, overlay(stored, (await form.submitHeld())?.body ?? {})).length === 0;
      if (!isAsOpened) form = await this.open(true);
    }
    return settings;
  }

  private async tryInput(form: OpenForm, control: Control, base: Json, saved: Json): Promise<Setting[]> {
    const subject = subjectOf(this.form);
    const settings: Setting[] = [];
    let fields: string[] | undefined;
    for (const text of await proposeInputs(control, fc.readConfigureGlobal().seed!)) {
      await form.write(control.label, text);
      const request = await form.submitHeld();
      if (request === null) continue;
      const wanted = overlay(pickSettings(this.view), request.body);
      settings.push(...nameSetSettings(subject, base, wanted, text === 'true' ? control.label : text));
      // A text that its input cannot parse, or that the manager writes in another way, seems to change more than it does.
      const isDecided = fields !== undefined && withoutCoupled(subject, fields).length === 1;
      if (!isDecided) {
        const predicted = await this.predictChanges(request, listChangedFields(base, wanted), saved);
        if (!fields?.length || (predicted.length > 0 && predicted.length < fields.length)) fields = predicted;
      }
      // A list can hold several fields, which take several texts to reach.
      if (fields?.length === 1 && !/[,:=]|\d-\d/.test(control.value)) break;
    }
    if (fields === undefined || INPUTS_WITHOUT_FIELD[subject]?.includes(control.label)) return settings;
    expect.soft(fields.length, this.describe(`"${control.label}" is saved`)).toBeGreaterThan(0);
    const others = withoutCoupled(subject, fields);
    expect.soft(others.length, this.describe(`"${control.label}" changes ${others.join()}`)).toBeLessThan(2);
    return settings;
  }

  /**
   * The manager replaces some groups of fields whole, so it could reset a field that a request leaves out. One dry run
   * for each group shows that.
   */
  private async predictChanges(request: HeldRequest, named: string[], saved: Json): Promise<string[]> {
    const group = /^spec\.\w+(?=\.)/.exec(named[0] ?? '')?.[0];
    if (group === undefined || (named.length === 1 && this.previewed.has(group))) return named;
    const object = await this.preview(request);
    if (object === null) return named;
    this.previewed.add(group);
    const changed = listChangedFields(saved, object);
    // No response shows a secret.
    return changed.length === 0 ? named : changed;
  }

  /** Returns the object that the manager would save, or null if it refuses the request . */
  private async preview({ method, path, body }: HeldRequest): Promise<Json | null> {
    const answer = await this.cluster.sample.cluster.admin
      .call(method, `${path}?dryRun=true`, { 'if-match': '*' })
      .send(body);
    expect.soft(answer.status, this.describe(JSON.stringify(body))).toBeLessThan(500);
    const result = answer.body as Json;
    return answer.ok ? pickSettings((result['object'] as Json | undefined) ?? result) : null;
  }

  private async readState(): Promise<Json> {
    const { sample } = this.cluster;
    const { exportedAs } = findSubject(this.form);
    const view = (await sample.cluster.admin.get(this.path)).body as Json;
    return {
      object: pickSettings(view),
      revision: await readNewestRevision(sample),
      exported: exportedAs === null ? [] : await sample.export('--kinds', exportedAs),
    };
  }

  private describe(what: string): string {
    return `${this.sampleName}: ${what}`;
  }
}
