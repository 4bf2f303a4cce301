import { describe, expect, it } from 'vitest';
import { groupByResource, presetScopes } from './scope-presets.js';

const held = ['nodes:read', 'services:read', 'services:write', 'services:drain', 'metrics:read'] as const;

describe(presetScopes.name, () => {
  it.each([
    ['look', ['nodes:read', 'services:read', 'metrics:read']],
    ['drain', ['nodes:read', 'services:read', 'services:drain', 'metrics:read']],
    ['metrics', ['metrics:read']],
    ['all', [...held]],
    ['custom', []],
  ] as const)('%s', (preset, scopes) => {
    expect(presetScopes(preset, held)).toEqual(scopes);
  });

  it('never offers scopes that the owner lacks', () => {
    expect(presetScopes('drain', ['nodes:read'])).toEqual(['nodes:read']);
  });
});

describe(groupByResource.name, () => {
  it('groups scopes by resource', () => {
    expect(groupByResource(held)).toEqual([
      ['nodes', ['nodes:read']],
      ['services', ['services:read', 'services:write', 'services:drain']],
      ['metrics', ['metrics:read']],
    ]);
  });
});
