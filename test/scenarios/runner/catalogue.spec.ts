import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { CORE, selectScenarios, SUITES } from './catalogue.js';

const projectDir = fileURLToPath(new URL('../../..', import.meta.url));
const select = (...words: string[]): string[] =>
  selectScenarios(words).flatMap(({ scenarios }) => scenarios.map(({ name }) => name));

describe('the catalogue', () => {
  it('has no name twice, and none that selects several', () => {
    const names = [...select('all'), 'all', 'core'];
    expect(names).toEqual([...new Set(names)]);
  });

  it('selects every scenario for "all", the core for "core", and keeps its own order', () => {
    expect(select('all')).toHaveLength(SUITES.flatMap(({ scenarios }) => scenarios).length);
    expect(select('core').sort()).toEqual([...CORE].sort());
    expect(select('lone-manager', 'udp', 'manager-preflight')).toEqual(['udp', 'manager-preflight', 'lone-manager']);
  });

  it('names an unknown scenario', () => {
    expect(() => select('udp', 'upd')).toThrow('There is no scenario upd.');
  });

  it('names only files and directories that exist', () => {
    const named = SUITES.flatMap(({ file, covers, scenarios }) => [
      file,
      ...covers,
      ...scenarios.flatMap((scenario) => scenario.covers ?? []),
    ]);
    expect([...new Set(named)].filter((path) => !existsSync(join(projectDir, path)))).toEqual([]);
  });
});
