import { z } from 'zod';
import { id, instant, line } from './values.js';

export const repositoryDamage = z.object({
  /**
   * - `found`: the repair has not succeeded, so new backups may refer to unreadable data.
   * - `isolated`: the repository knows what it lacks, and the next backup stores that again.
   * - `repaired`: every backup is complete again.
   * - `lost`: new backups are complete, but `lostBackups` lack data that the sites no longer have.
   */
  state: z.enum(['found', 'isolated', 'repaired', 'lost']),
  foundAt: instant,
  reason: line(300),
  lostBackups: line(300),
});

/** What a node knows about the repository of a store or a database service. */
export const repositoryVerification = z.object({
  /** When a part of the repository was last read back. */
  checkedAt: instant.nullable(),
  /** Why the last verification could not be completed. */
  failure: line(500).nullable(),
  damage: repositoryDamage.nullable(),
  /** Changes when `backup.status` has a new answer. The answer itself would make every report too large. */
  revision: line(64).nullable(),
});

/** The name of a directory of a store, or the id of a database. */
const partKey = line(100);

/** The state of the backups of one site's files, or of one database. */
export const backupPartStatus = z.object({
  key: partKey,
  backedUpAt: instant.nullable(),
  /** When a test restore last succeeded. */
  verifiedAt: instant.nullable(),
  /** When a test restore last began. */
  attemptedAt: instant.nullable(),
  /** Why that one failed. */
  failure: line(300).nullable(),
});

export const backupStatusQuestion = z.strictObject({ subjectId: id, offset: z.int().min(0) });
export const backupStatusPage = z.object({ parts: z.array(backupPartStatus), isLast: z.boolean() });

export const verificationRequest = z.strictObject({
  /** The stores and database services. */
  subjects: z.array(z.object({ id, title: line(100) })).max(1000),
  /** The parts to restore. Null means all. */
  keys: z.array(partKey).max(1000).nullable(),
  readsAll: z.boolean(),
  discardsDamaged: z.boolean(),
});

export type RepositoryDamage = z.infer<typeof repositoryDamage>;
export type RepositoryVerification = z.infer<typeof repositoryVerification>;
export type BackupPartStatus = z.infer<typeof backupPartStatus>;
export type VerificationRequest = z.infer<typeof verificationRequest>;

/** Says what the damage means for the backups, and what the admin should do. */
export function describeDamage({ state, reason, lostBackups }: RepositoryDamage): { message: string; hint: string } {
  switch (state) {
    case 'found':
    case 'isolated':
      return {
        message: `The repository is damaged (${reason}). Its backups may not restore until it is repaired.`,
        hint: 'Run "directorate backups verify --wait". It repairs the repository and makes a new backup, or shows why it cannot.',
      };
    case 'repaired':
      return {
        message: `The repository was damaged (${reason}). It has been repaired, and its backups are complete.`,
        hint: 'Check the disks of the backup destination. Then end the alarm with "directorate backups verify --read-all --wait".',
      };
    case 'lost':
      return {
        message: `The repository is damaged (${reason}). New backups are complete, but these lack data: ${lostBackups}.`,
        hint: 'Check the disks of the backup destination. Restore what you still need from those backups, then remove them with "directorate backups verify --discard-damaged --wait".',
      };
  }
}
