import type { Scope } from '../../../api/right.js';

const PRESETS = ['look', 'drain', 'metrics', 'billing', 'all', 'custom'] as const;
export type Preset = (typeof PRESETS)[number];

const KEY_SCOPES: Readonly<Partial<Record<Preset, Scope>>> = {
  drain: 'services:drain',
  metrics: 'metrics:read',
  billing: 'accounts:write',
};

/** Lists the presets that would do their job with the scopes that the token's owner has. */
export const listPresets = (held: readonly Scope[]): Preset[] =>
  PRESETS.filter((preset) => KEY_SCOPES[preset] === undefined || held.includes(KEY_SCOPES[preset]));

/** Returns the scopes of a preset, limited to those that the token's owner has. */
export function presetScopes(preset: Preset, held: readonly Scope[]): readonly Scope[] {
  const isReadScope = (scope: Scope): boolean => scope.endsWith(':read');
  switch (preset) {
    case 'look':
      return held.filter(isReadScope);
    case 'drain':
      return held.filter((scope) => isReadScope(scope) || scope === 'services:drain');
    case 'metrics':
      return held.filter((scope) => scope === 'metrics:read');
    case 'billing':
      return held.filter((scope) => scope.startsWith('accounts:'));
    case 'all':
      return held;
    case 'custom':
      return [];
  }
}

/** Groups scopes by the part before the colon, such as `services`, in order of first appearance. */
export function groupByResource(scopes: readonly Scope[]): [string, Scope[]][] {
  const nouns = new Map<string, Scope[]>();
  for (const scope of scopes) {
    const noun = scope.split(':')[0] ?? scope;
    nouns.set(noun, [...(nouns.get(noun) ?? []), scope]);
  }
  return [...nouns];
}
