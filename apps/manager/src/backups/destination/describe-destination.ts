import { formatBackupLocation } from '#libs/contracts';
import type { BackupDestinationEntity } from '../model/backup-destination.entity.js';
import type { OperationSubject } from '../../records/operations/operation.js';
import type { BackupDestinationView } from './backup-destination.dto.js';

export const EVENT_SUBJECT = { type: 'manager', id: 'backups', name: 'backups' } as const;

export const subjectOf = ({ id }: { readonly id: string }): OperationSubject => ({
  type: 'backup-destination',
  id,
  name: 'backups',
});

/** The settings without their secrets, for the API and the audit log. */
export function describeDestination(
  row: BackupDestinationEntity | undefined,
): Omit<BackupDestinationView, 'coverage' | 'warnings'> {
  // The row is created with revision 1 at the first test, which must not outdate a client's ETag.
  const { revision = 1, isEnabled = false, location = null, kitDownloadedAt = null } = row ?? {};
  const s3 = location?.kind === 's3' ? location : undefined;
  return {
    revision,
    isEnabled,
    place: location && formatBackupLocation(location),
    accessKeyId: s3?.accessKeyId ?? null,
    region: s3?.region ?? null,
    hostKey: location?.kind === 'sftp' ? (location.knownHosts?.trim() ?? null) : null,
    kitDownloadedAt,
  };
}
