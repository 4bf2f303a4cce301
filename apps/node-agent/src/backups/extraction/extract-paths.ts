import { text } from 'node:stream/consumers';
import { guardAgainstLinks, pipeProgram } from '#libs/host';
import { withStallLimit } from './read-limits.js';
import type { SnapshotSource } from './snapshot-entries.js';

/** restic reads `--include` as a pattern, and succeeds if it matches nothing. */
const escapePattern = (path: string): string => path.replaceAll(/[\\*?[\]]/g, String.raw`\$&`);

/**
 * Restores these absolute paths of a snapshot as root, each to `target` followed by its whole path. Only root may be able
 * to enter `target`. `restic dump` would need no such care, but it makes one request to the destination for each file.
 */
export async function extractPaths(
  { restic, repository, snapshotId }: SnapshotSource,
  paths: readonly [string, ...string[]],
  target: string,
  signal?: AbortSignal,
  withoutPatterns: readonly string[] = [],
): Promise<void> {
  const guard = await guardAgainstLinks([target]);
  // restic accepts no `--exclude` beside `--include`.
  const patterns = [...paths.map(escapePattern), ...withoutPatterns.map((pattern) => `!${pattern}`)];
  const includes = patterns.map((pattern) => `--include=${pattern}`);
  const args = ['restore', '--quiet', snapshotId, '--target', target, ...includes];
  await withStallLimit(
    restic.clock,
    (since) => hasChangedSince(target, since),
    (stalled) => restic.read(repository, args, { guard, signal: AbortSignal.any([stalled, signal ?? stalled]) }),
  );
}

async function hasChangedSince(directory: string, since: Date): Promise<boolean> {
  let changed = '';
  await pipeProgram({
    program: 'find',
    args: [directory, '-newerct', since.toISOString(), '-print', '-quit'],
    output: async (from) => void (changed = await text(from)),
  }).catch(() => undefined);
  return changed !== '';
}
