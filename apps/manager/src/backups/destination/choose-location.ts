import { type BackupLocation, formatBackupLocation } from '#libs/contracts';
import type { BackupDestinationEntity } from '../model/backup-destination.entity.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { SEALED } from '../../platform/secrets/seal-mark.js';
import type { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import type { SetBackupDestination } from './backup-destination.dto.js';
import { parsePlace } from './parse-place.js';

const S3_FIELDS = ['accessKeyId', 'secretAccessKey', 'region'] as const;

const invalid = (field: keyof SetBackupDestination, message: string): Error =>
  invalidInput([{ pointer: `/${field}`, message }]);

/** Completes a request from the saved destination. The secrets in the result are encrypted. */
export async function chooseLocation(
  input: SetBackupDestination,
  { location: saved, sshPrivateKey }: BackupDestinationEntity,
  cipher: SecretCipher,
): Promise<BackupLocation> {
  const text = input.place ?? (saved && formatBackupLocation(saved));
  if (text === null) throw invalid('place', 'is required, because no destination is saved');
  const place = parsePlace(text);
  if (place.kind === 's3') return chooseS3(place.url, input, saved, cipher);
  const stray = S3_FIELDS.find((field) => input[field]);
  if (stray !== undefined) throw invalid(stray, 'applies only to S3');
  if (place.kind === 'folder') return place;
  const isSameHost = saved?.kind === 'sftp' && saved.host === place.host && saved.port === place.port;
  const knownHosts = isSameHost && input.acceptNewHostKey !== true ? saved.knownHosts : undefined;
  return { ...place, privateKey: sshPrivateKey, ...(knownHosts !== undefined && { knownHosts }) };
}

async function chooseS3(
  url: string,
  input: SetBackupDestination,
  saved: BackupLocation | null,
  cipher: SecretCipher,
): Promise<BackupLocation> {
  const known = saved?.kind === 's3' && new URL(saved.url).origin === new URL(url).origin ? saved : undefined;
  const accessKeyId = input.accessKeyId?.trim() || known?.accessKeyId;
  if (accessKeyId === undefined) throw invalid('accessKeyId', 'is required for S3');
  let secretAccessKey = accessKeyId === known?.accessKeyId ? known.secretAccessKey : undefined;
  const secret = input.secretAccessKey?.trim();
  // The same secret keeps its encrypted form, so that repeating a request does not outdate the recovery kit.
  const savedSecret = secretAccessKey && (await cipher.decrypt(secretAccessKey.slice(SEALED.length)));
  if (secret && secret !== savedSecret) secretAccessKey = SEALED + (await cipher.encrypt(secret));
  if (secretAccessKey === undefined) throw invalid('secretAccessKey', 'is required for S3');
  const region = input.region?.trim() ?? known?.region;
  return { kind: 's3', url, accessKeyId, secretAccessKey, ...(region ? { region } : {}) };
}
