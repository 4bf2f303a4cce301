import { type BackupLocation, formatBackupLocation, MARKER_REPOSITORY } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { errorOutputOf, explainResticError, shortenResticLine } from '#libs/host';

/** The mistakes of a first setup: the kind of destination, restic's words, and the advice. The first match counts. */
const MISTAKES: readonly (readonly [BackupLocation['kind'] | 'any', RegExp, string])[] = [
  [
    'any',
    /wrong password/,
    'has the backups of another cluster. Choose another directory, or recover that cluster with its kit',
  ],
  [
    'any',
    /already contains keys|ciphertext verification failed|already locked/,
    `has the remains of an interrupted test. Delete ${MARKER_REPOSITORY} there, which has no backups, and save the destination again`,
  ],
  [
    'any',
    /^(Remove\(<|unable to remove|error while unlocking)/,
    'does not allow deleting, which restic needs for its locks and for old backups',
  ],
  [
    'sftp',
    /Permission denied \(/,
    'has refused the login. Add the key that "directorate backups ssh-key" prints to the authorized_keys of that user',
  ],
  [
    'sftp',
    /Host key verification failed/,
    'has another host key than before. If you know why, accept it with --accept-new-host-key',
  ],
  [
    'sftp',
    /packet too long/,
    "prints text at the login, which breaks SFTP. Check the user's shell and its startup files",
  ],
  ['sftp', /subsystem request failed/, 'does not offer SFTP. Enable it on that host'],
  [
    'sftp',
    /permission denied/i,
    'is not writable. Check its owner, and give the path as an SFTP client shows it: many NAS hide the first part',
  ],
  [
    'sftp',
    /SSH_FX_FAILURE/,
    'cannot be written to. It is probably full or read-only, or its path is not the full one: on a Hetzner Storage Box, that begins with /home',
  ],
  ['s3', /HTTP response to HTTPS client/, 'does not use TLS. Check the port, or write s3:http://'],
  [
    's3',
    /x509:/,
    "has a certificate that this node does not accept. Check the host name, or install the CA's certificate",
  ],
  [
    's3',
    /region .*(is wrong|expecting)|header (is )?malformed|301 Moved|400 Bad Request/i,
    "has refused the request. Check the host and the bucket's region",
  ],
  ['s3', /Stat.*Access Denied/i, 'has refused the access. Check the access key, its secret and its permissions'],
  ['s3', /MakeBucket/, 'has no such bucket, and it could not be created. Check its name, or create it'],
];

export function explainTestFailure(error: unknown, location: BackupLocation): unknown {
  if (error instanceof DomainError && error.code !== 'command-failed') return error;
  const place = formatBackupLocation(location);
  const lines = errorOutputOf(error).split('\n');
  for (const [kind, pattern, advice] of MISTAKES) {
    const line = kind === 'any' || kind === location.kind ? lines.find((one) => pattern.test(one)) : undefined;
    if (line !== undefined) return new DomainError('conflict', `${place} ${advice} (${shortenResticLine(line)}).`);
  }
  const explained = explainResticError(error, place, null);
  return explained === error
    ? new DomainError('conflict', `${place} cannot be used: ${lines.map(shortenResticLine).join(' ')}`)
    : explained;
}
