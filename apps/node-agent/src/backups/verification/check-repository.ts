import { DomainError } from '#libs/errors';
import { RESTIC_CHECK_LINES, shortenResticLine } from '#libs/host';
import { HOUR_MS } from '../../shared/time-limit.js';
import { withScratchDirectory } from '../extraction/scratch.js';
import type { Restic } from '../restic.js';

/** One of this many shares of the data is read back each night. */
export const SHARES = 30;
export const CHECK_MS = 12 * HOUR_MS;

const { wrongIndex, corruptPack, corruptSnapshot, corruptTree, lackingData, failedDownload } = RESTIC_CHECK_LINES;

export interface Repository {
  readonly restic: Pick<Restic, 'place' | 'run' | 'snapshots' | 'setAside' | 'clearCache'>;
  readonly name: string;
  /** A private directory on this node. */
  readonly scratchRoot: string;
}

/** `structure` reads no contents of files. A number also reads that share of them, counted from 1. */
export type CheckDepth = 'structure' | number | 'all';

export interface Findings {
  reason: string;
  /** False if the repository only lacks data, and knows that. New backups are then complete. */
  hasBadFiles: boolean;
  readonly corruptPacks: string[];
  /** restic names these by the beginning of their ids. */
  readonly corruptSnapshots: string[];
}

/**
 * Returns null if the repository is intact, and throws if it could not be checked. The check takes no lock, because
 * restic's exclusive lock would refuse every backup for hours.
 */
export function checkRepository(repository: Repository, depth: CheckDepth): Promise<Findings | null> {
  const subset = depth === 'all' ? '--read-data' : `--read-data-subset=${depth}/${SHARES}`;
  return withScratchDirectory(repository.scratchRoot, (cache) =>
    runCheck(repository, ['--cache-dir', cache, ...(depth === 'structure' ? [] : [subset])]),
  );
}

/** Checks the structure with the help of this node's cache, which is cheap enough to do before each backup. */
export async function checkQuickly(repository: Repository): Promise<Findings | null> {
  const findings = await runCheck(repository, ['--with-cache'], HOUR_MS);
  if (findings?.hasBadFiles !== true) return findings;
  // The bad file may be in the cache, from which restic 0.14 never removes it.
  await repository.restic.clearCache(repository.name);
  return checkRepository(repository, 'structure');
}

async function runCheck(
  { restic, name }: Repository,
  options: readonly string[],
  limitMs = CHECK_MS,
): Promise<Findings | null> {
  const findings: Findings = { reason: '', hasBadFiles: false, corruptPacks: [], corruptSnapshots: [] };
  const decided = new AbortController();
  let unreadable = '';
  const onErrorLine = (line: string): void => {
    if (failedDownload.test(line)) unreadable ||= shortenResticLine(line);
    else addFinding(findings, line);
    // restic 0.14 would go on to retry each missing file for most of a minute.
    if (wrongIndex.test(line)) decided.abort();
  };
  try {
    await restic.run(name, ['check', '--no-lock', ...options], {
      limitMs,
      onErrorLine,
      signal: decided.signal,
    });
    return null;
  } catch (error) {
    if (findings.hasBadFiles) return findings;
    // restic says "repository contains errors" also if the connection broke.
    if (unreadable !== '')
      throw new DomainError('command-failed', `A file in ${restic.place} cannot be read: ${unreadable}.`);
    if (findings.reason === '') throw error;
    return findings;
  }
}

function addFinding(findings: Findings, line: string): void {
  const [, oldStylePack, pack = oldStylePack] = corruptPack.exec(line) ?? [];
  const snapshot = corruptSnapshot.exec(line)?.[1];
  let reason: string;
  if (pack !== undefined) {
    findings.corruptPacks.push(pack);
    reason = `pack ${pack} is corrupt`;
  } else if (snapshot !== undefined) {
    findings.corruptSnapshots.push(snapshot);
    reason = `snapshot ${snapshot} is corrupt, so that backup is gone`;
  } else if (wrongIndex.test(line) || corruptTree.test(line)) {
    reason = line;
  } else {
    if (lackingData.test(line)) findings.reason ||= 'data is missing';
    return;
  }
  if (!findings.hasBadFiles) findings.reason = shortenResticLine(reason);
  findings.hasBadFiles = true;
}
