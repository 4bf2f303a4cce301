import type { ConsequenceView } from './consequence.dto.js';

const NAMES: Partial<Record<ConsequenceView['kind'], (name: string) => string>> = {
  voters: () => 'the majority of the voters',
  manager: () => 'the manager',
  store: (name) => `the store ${name}`,
  'mail-service': (name) => `the mail service ${name}`,
  'writer-role': (name) => `the role ${name}`,
};

/** Says what the cluster would lose, and why. Returns null if it would lose nothing. */
export function describeLosses(consequences: readonly ConsequenceView[]): string | null {
  const lost = consequences.filter(({ outcome }) => outcome === 'lost');
  if (lost.length === 0) return null;
  const names = lost.map(({ kind, name }) => NAMES[kind]?.(name) ?? name);
  const reasons = new Set(lost.map(({ reason }) => reason));
  return [`While this node is off, the cluster loses ${names.join(', ')}.`, ...reasons].join(' ');
}

/** Says what moves to other nodes and what would be lost. Returns null if there is neither. */
export function describeShutdown(consequences: readonly ConsequenceView[]): string | null {
  const moves = consequences.flatMap(({ outcome, name, reason }) => (outcome === 'moves' ? `${name}: ${reason}` : []));
  const losses = describeLosses(consequences);
  const sentences = losses === null ? moves : [...moves, losses];
  return sentences.length === 0 ? null : sentences.join(' ');
}
