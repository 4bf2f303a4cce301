import type { BackupLocation } from '#libs/contracts';

type Change = (secret: string) => string;

export function inBackupLocation(location: BackupLocation, change: Change): BackupLocation {
  if (location.kind === 'sftp') return { ...location, privateKey: change(location.privateKey) };
  if (location.kind === 's3') return { ...location, secretAccessKey: change(location.secretAccessKey) };
  return location;
}

/** Returns a backup destination with each secret replaced by the result of `change`. */
export const inBackupDestination = <T extends { location: BackupLocation; password: string }>(
  destination: T,
  change: Change,
): T => ({
  ...destination,
  location: inBackupLocation(destination.location, change),
  password: change(destination.password),
});
