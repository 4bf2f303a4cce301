import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { MACHINE_ROLES } from '#libs/domain';
import { DomainError } from '#libs/errors';
import { readIfThere, writeWhole } from '#libs/installation';
import type { Site } from './site.js';

/** The database may hold the backup as it was made. A manager must not start on it, because it would call the old nodes. */
const loading = z.object({ stage: z.literal('loading'), clusterId: z.string() });
/** The database describes this host, and the choices of the admin are final. */
const adapted = z.object({
  stage: z.enum(['adapted', 'finished']),
  clusterId: z.string(),
  isRehearsal: z.boolean(),
  day: z.string().optional(),
  topology: z.string(),
  quorumIp: z.string(),
  roles: z.array(z.enum(MACHINE_ROLES)),
  /** What is left to the admin. */
  notes: z.array(z.string()),
});
const recoveryRecord = z.discriminatedUnion('stage', [loading, adapted]);

/** How far `directorate-manager recover` has come on this host. */
export type RecoveryRecord = z.infer<typeof recoveryRecord>;
export type AdaptedRecord = z.infer<typeof adapted>;

const fileOf = ({ settingsDir }: Site): string => join(settingsDir, 'recovery.json');

export async function readRecoveryRecord(site: Site): Promise<RecoveryRecord | null> {
  const text = await readIfThere(fileOf(site));
  return text === null ? null : recoveryRecord.parse(JSON.parse(text));
}

export async function writeRecoveryRecord(site: Site, record: RecoveryRecord): Promise<void> {
  await mkdir(site.settingsDir, { recursive: true });
  await writeWhole(fileOf(site), JSON.stringify(record), { mode: 0o644 });
}

export const removeRecoveryRecord = (site: Site): Promise<void> => rm(fileOf(site), { force: true });

export async function refuseUnadaptedBackup(site: Site): Promise<void> {
  if ((await readRecoveryRecord(site))?.stage !== 'loading') return;
  throw new DomainError('conflict', 'A recovery was interrupted on this host.', {
    hint: 'Run "directorate-manager recover KIT" again. With --dry-run, it leaves the host empty.',
  });
}
