import { expect, it } from 'vitest';
import { collectReport, type Feature, mergeTables } from './feature.js';

it('refuses two handlers for one command', () => {
  const feature = { commands: { 'fence.test': () => Promise.resolve() } } satisfies Feature;
  expect(() => mergeTables([feature, feature], 'commands')).toThrow('Two features declare fence.test');
});

it('reads the current state of every feature after the slow measurements', async () => {
  let sitesOmitted = 1;
  const measure = async () => {
    await new Promise(setImmediate);
    sitesOmitted = 2;
    return { hasEtcd: true };
  };
  const features: Feature[] = [{ report: () => ({ sitesOmitted }) }, { measure }];
  const fields = await collectReport(features, { document: null, orFault: (_, work) => work });
  expect(fields).toEqual({ sitesOmitted: 2, hasEtcd: true });
});
