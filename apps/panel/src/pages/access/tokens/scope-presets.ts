import type { Scope } from '../../../api/right.js';

export const PRESETS = ['look', 'drain', 'metrics', 'all', 'custom'] as const;
export type Preset = (typeof PRESETS)[number];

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
