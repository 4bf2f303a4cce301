import { describe, expect, it } from 'vitest';
import { groupByResource, listPresets, presetScopes } from './scope-presets.js';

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

  it('gives a billing system the accounts and nothing else', () => {
    expect(presetScopes('billing', [...held, 'accounts:read', 'accounts:write'])).toEqual([
      'accounts:read',
      'accounts:write',
    ]);
  });

  it('lists no preset whose token could not do its job', () => {
    expect(listPresets(['accounts:read', 'metrics:read'])).toEqual(['look', 'metrics', 'all', 'custom']);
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
