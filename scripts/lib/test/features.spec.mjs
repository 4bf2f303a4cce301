import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { PROJECT } from '../project.mjs';
import { sourceFiles } from '../sources.mjs';
import { FEATURES, findFeature, INFRASTRUCTURE } from './features.mjs';

const files = sourceFiles(/./).map(({ file }) => file);

describe('the layout', () => {
  it.each(Object.entries(INFRASTRUCTURE))('has only features and listed infrastructure in %s', (parent, listed) => {
    const names = new Set(files.flatMap((file) => new RegExp(`^${parent}/([^/]+)/`).exec(file)?.[1] ?? []));
    expect(names.size).toBeGreaterThan(0);
    expect([...names].filter((name) => !(name in FEATURES)).sort()).toEqual(listed.toSorted());
  });

  it.each(Object.entries(FEATURES))('has the feature %s, as ARCHITECTURE.md describes it', (name, elsewhere) => {
    const [, table] = /^## Features$(.*?)^## /ms.exec(readFileSync(join(PROJECT, 'ARCHITECTURE.md'), 'utf8'));
    const row = table.split('\n').find((line) => line.startsWith(`| \`${name}\` `));
    expect(row).toBeDefined();
    expect(row.match(/(?<=`)(apps|libs)\/[^`]+/g)?.sort() ?? []).toEqual(elsewhere.toSorted());
    expect([`apps/manager/src/${name}`, ...elsewhere].filter((path) => !existsSync(join(PROJECT, path)))).toEqual([]);
  });
});

describe(findFeature.name, () => {
  it.each([
    ['apps/panel/src/pages/mail/any.tsx', 'mail'],
    ['apps/manager/src/sites/core/any.ts', 'sites'],
    ['apps/manager/src/sites/cron/any.ts', 'sites/cron'],
    ['apps/manager/src/site-imports/mail/any.ts', 'site-imports'],
    ['apps/sms-gateway/src/mail/any.ts', 'sms'],
    ['apps/manager/src/platform/any.ts', undefined],
  ])('%s: %s', (file, feature) => {
    expect(findFeature(file)).toBe(feature);
  });
});
