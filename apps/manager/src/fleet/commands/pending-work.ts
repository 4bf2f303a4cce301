import { applyResult } from '#libs/contracts';
import type { Command } from './command.js';

/** Says what the nodes had not finished when they answered an operation's last documents, or returns null. */
export function describePendingWork(
  commands: readonly Pick<Command, 'type' | 'machineName' | 'stateRevision' | 'outcome'>[],
): string | null {
  const documents = commands
    .filter(({ type, outcome }) => type === 'machine-state.apply' && outcome?.outcome === 'succeeded')
    .toSorted((one, other) => (one.stateRevision ?? 0) - (other.stateRevision ?? 0));
  const lastResults = new Map(documents.map(({ machineName, outcome }) => [machineName, outcome?.result]));
  const sentences = [...lastResults].flatMap(([name, result]) =>
    (applyResult.safeParse(result).data?.pending ?? []).map((sentence) => `${name}: ${sentence}`),
  );
  return sentences.length === 0 ? null : sentences.join(' ');
}
