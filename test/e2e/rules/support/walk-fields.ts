import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { differences } from '../../../../apps/cli/src/apply/compare.js';
import { EXIT } from '../../../../apps/cli/src/exit-codes.js';
import { requireAccepted } from '../../harness/hosting-provider.js';
import { type ApiField, listFields, listVariantFields, PATCH_BODIES } from './api-fields.js';
import { type FieldChange, findSpecial, proposeChanges, shuffle } from './field-change.js';
import { type Json, SampleCluster } from './sample-cluster.js';
import {
  expectNodeDocuments,
  expectSame,
  readNewestRevision,
  readNodeDocuments,
  settle,
  undoRevision,
} from './snapshot.js';
import type { SpecialField } from './special-fields.js';
import { type Subject, SUBJECTS } from './subjects.js';

interface Trial {
  readonly subject: Subject;
  readonly field: ApiField;
  readonly special: SpecialField;
  readonly seed: number;
}

/** The state before a change. */
interface Before {
  readonly settings: Json;
  readonly exported: readonly Json[];
  readonly documents: Json;
  readonly revision: number;
}

let sample: SampleCluster;

/**
 * Changes single fields of each subject, and checks the rules of patches, of undo, and of `apply`. Each round has a
 * seed of its own, and is given as the number of fields that it tries of each subject.
 */
export async function walkFields(...rounds: readonly number[]): Promise<void> {
  beforeAll(async () => {
    sample = await SampleCluster.start();
  });
  afterAll(() => sample.stop());

  for (const [round, count] of rounds.entries()) {
    const seed = fc.readConfigureGlobal().seed! + round;
    for (const subject of SUBJECTS) {
      for (const field of (await shuffle(listTriedFields(subject), seed)).slice(0, count)) {
        const title = `${subject.name}: ${field.name}${field.variant ? ` of ${String(field.variant[1])}` : ''}`;
        it(`${title} (seed ${seed})`, () => tryField({ subject, field, special: findSpecial(subject, field), seed }));
      }
    }
  }
}

const listTriedFields = (subject: Subject): ApiField[] =>
  listFields(PATCH_BODIES.get(subject.route)!)
    .flatMap((field) => (findSpecial(subject, field).values === undefined ? listVariantFields(field) : [field]))
    .filter((field) => findSpecial(subject, field).untried === undefined);

async function tryField(trial: Trial): Promise<void> {
  const { subject, field, special, seed } = trial;
  const { admin } = sample.cluster;
  const changes = await proposeChanges(sample, subject, field, seed);
  expect(changes, 'values to try; name some in special-fields.ts').not.toEqual([]);
  await settle(sample);
  const before: Before = {
    settings: await readSettings(changes[0]!.path),
    exported: await exportSubject(subject),
    documents: await readNodeDocuments(sample),
    revision: await readNewestRevision(sample),
  };
  const { change, refusals } = await sendFirstAccepted(changes);
  if (special.isFixed === true) {
    expect(change?.body, 'an accepted change').toBeUndefined();
    return;
  }
  if (change === undefined) return expect.fail(`No value was accepted. See special-fields.ts.\n${refusals.join('\n')}`);
  try {
    await expectOnlyNamedFields(trial, change, before);
    if (subject.hasHistory) await expectUndo(trial, change, before);
    const isRepairable = subject.exportedAs !== null && (special.unexported ?? special.keptByUndo) === undefined;
    if (!isRepairable || isSecret(field)) return;
    if (subject.hasHistory) await requireAccepted(admin.patch(change.path, change.body));
    await expectRepair(trial, change, before);
  } finally {
    const restore = `/revisions/${before.revision}/restore`;
    if (subject.hasHistory) await admin.post(restore, {});
    if (!subject.hasHistory || special.keptByUndo !== undefined) await admin.patch(change.path, change.reverse);
  }
}

async function expectOnlyNamedFields({ field, special }: Trial, change: FieldChange, before: Before): Promise<void> {
  const changed = differences(before.settings, await readSettings(change.path)).map((difference) => difference.field);
  const named = [field.name, ...Object.keys(special.along ?? {}), ...(special.derived ?? [])];
  const others = changed.filter((name) => !named.some((one) => `${name}.`.startsWith(`${one}.`)));
  const request = JSON.stringify(change.body);
  expect.soft(others, `patch: ${request} changed ${others.join()}`).toEqual([]);
  if (!isSecret(field)) expect.soft(changed, `patch: the effect of ${request}`).not.toEqual([]);
}

async function expectUndo({ subject, special }: Trial, change: FieldChange, before: Before): Promise<void> {
  const number = before.revision + 1;
  expect.soft(await readNewestRevision(sample), 'undo: one action is one revision').toBe(number);
  const { hint, effects } = await undoRevision(sample, number);
  if (special.keptByUndo !== undefined) {
    expect.soft(hint, 'undo: says what it keeps').not.toBe('');
    return;
  }
  expect.soft(effects, 'undo: says what it changes').not.toEqual([]);
  expectSame('undo: the object', before.settings, await readSettings(change.path));
  expectSame('undo: the export', before.exported, await exportSubject(subject));
  await expectNodeDocuments('undo: the nodes', sample, before.documents);
}

async function expectRepair({ subject }: Trial, change: FieldChange, { exported, settings }: Before): Promise<void> {
  const preview = await sample.apply(exported, '--dry-run', '--exit-code');
  expect(preview.status, `apply: sees ${JSON.stringify(change.body)} ${preview.err}`).toBe(EXIT.differs);
  const repair = await sample.apply(exported, '--yes', '--suspended', 'resume');
  expect(repair.status, `apply: ${repair.err}`).toBe(0);
  // A field that a response left out can now have the value that this stood for. The export has that in both cases.
  const repaired = await readSettings(change.path);
  const shown = Object.entries(repaired['spec'] as Json).filter(([name]) => name in (settings['spec'] as Json));
  expectSame('apply: the object', settings, { ...repaired, spec: Object.fromEntries(shown) });
  expectSame('apply: the export', exported, await exportSubject(subject));
}

const isSecret = ({ name }: ApiField): boolean => /(password|secret|hmacKey|receiptKey|community)$/i.test(name);

const exportSubject = async ({ exportedAs }: Subject): Promise<Json[]> =>
  exportedAs === null ? [] : sample.export('--kinds', exportedAs);

async function readSettings(path: string): Promise<Json> {
  const { name, tags, spec } = (await sample.cluster.admin.get(path)).body as { tags?: string[] } & Json;
  return { name, tags: tags?.filter((tag) => !tag.startsWith('managed-by:')), spec };
}

async function sendFirstAccepted(changes: readonly FieldChange[]) {
  const refusals: string[] = [];
  for (const change of changes) {
    const answer = await sample.cluster.admin.patch(change.path, change.body);
    const { status, headers } = answer;
    expect(status, JSON.stringify(change.body)).toBeLessThan(500);
    if (status < 300 && headers['x-changed'] !== 'false') return { change, refusals };
    const { detail = 'It changed nothing.', errors } = answer.body as Json;
    refusals.push(`${JSON.stringify(errors ?? detail)} for ${JSON.stringify(change.body)}`);
  }
  return { refusals };
}
