import { z } from 'zod';
import type { BackupStatus } from '#libs/contracts';
import { oneLine } from '../../shared/one-line.js';

/** What a node remembers about the last backup of a store or a database service. */
export const lastBackup = z.object({
  begunAt: z.string(),
  isGood: z.boolean(),
  /**
   * True if only some sites failed. The backup is reported as failed, but the other sites are not backed up again
   * before the next night.
   */
  isPartial: z.boolean().optional(),
  /** When the last successful backup began. */
  goodAt: z.string().nullable(),
  detail: z.string(),
  omissions: z.string().optional(),
  pruneFailure: z.object({ at: z.string(), reason: z.string() }).optional(),
});
export type LastBackup = z.infer<typeof lastBackup>;

export function describeLastBackup({
  isGood,
  isPartial,
  goodAt,
  detail,
  omissions,
  pruneFailure,
}: LastBackup): BackupStatus {
  const pruning = pruneFailure === undefined ? '' : `Old backups were not removed: ${pruneFailure.reason}`;
  const warning = oneLine(`${pruning} ${omissions ?? ''}`, 500);
  return {
    state: isGood && isPartial !== true ? 'done' : 'failed',
    detail: oneLine(`${detail} ${warning}`, 300),
    at: goodAt,
    ...(warning !== '' && { warning }),
  };
}
