import { z } from 'zod';
import { id, instant, line } from './values.js';

/** These values become arguments of restic and ssh, so they exclude quotes, line breaks and a leading dash. */
const path = z.string().regex(/^\/[A-Za-z0-9._/@+=,~ -]{1,500}$/);
const secret = z.string().regex(/^\P{Cc}{1,1024}$/u);

/** Where the cluster's backup repositories are, with the credentials that reach them. */
export const backupLocation = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('folder'), path }),
  z.object({
    kind: z.literal('sftp'),
    user: z.string().regex(/^[A-Za-z0-9_][A-Za-z0-9._-]{0,63}$/),
    host: z.string().regex(/^[A-Za-z0-9][A-Za-z0-9.:-]{0,252}$/),
    port: z.int().min(1).max(65_535),
    path,
    privateKey: z.string().max(16_384),
    /** Lines of a known_hosts file. Without them, the first key that the host presents is recorded. */
    knownHosts: z.string().max(16_384).optional(),
  }),
  z.object({
    kind: z.literal('s3'),
    /** The endpoint, the bucket and an optional prefix, such as `https://s3.example/bucket/prefix`. */
    url: z.url({ protocol: /^https?$/ }).max(1024),
    region: secret.optional(),
    accessKeyId: secret,
    secretAccessKey: secret,
  }),
]);

/** The name of the repository with the manager's backups. No store can have this name. */
export const MANAGER_REPOSITORY = '_manager';
/** The only file in each snapshot of that repository. */
export const MANAGER_BACKUP_FILE = 'directorate.backup';

/**
 * A repository without backups, which the test of a destination creates. Its id shows that a node has reached the right
 * place, and not an empty mount point or a directory of the same name on its own disk.
 */
export const MARKER_REPOSITORY = '_cluster';
const repositoryId = z.string().regex(/^[0-9a-f]{64}$/);

export const backupDestinationSection = z.object({
  location: backupLocation,
  password: secret,
  /** The id of the marker repository. Null if no node could test the destination yet. */
  markerId: repositoryId.nullable(),
  /** If true, the node only restores. It writes nothing to the repositories, not even a lock. */
  isReadOnly: z.boolean(),
});

const repositoryNames = z.array(z.string().regex(/^[A-Za-z0-9][\w.-]{0,62}$/));

export const destinationTest = z.strictObject({
  location: backupLocation,
  password: secret,
  /** If only one of these opens the destination, the test replaces it with `password`. Since release 0.5. */
  formerPasswords: z.array(secret).optional(),
  /** The marker repository that must be there. If null, any is accepted, and a missing one is created. */
  markerId: repositoryId.nullable(),
  /** The repositories that this node would write to. */
  repositories: repositoryNames.max(128),
});
export const destinationTestResult = z.object({
  markerId: repositoryId,
  /** The key of the SFTP host, if the location had none. */
  knownHosts: z.string().max(16_384).optional(),
  warnings: z.array(line(1000)).max(10),
});

const credentials = z.strictObject({ location: backupLocation, password: secret });

/** Both credentials are for the same place. They differ in the password and, with SFTP, in the SSH key. */
export const credentialChange = z.strictObject({
  /** `add` makes the new credentials work as well. `remove` then makes the old ones stop working. */
  step: z.enum(['add', 'remove']),
  old: credentials,
  next: credentials,
  /** The repositories that are in use. Other directories at the destination are skipped if they cannot be opened. */
  repositories: repositoryNames.max(1024),
});

type WithoutKey<Location> = Location extends unknown ? Omit<Location, 'privateKey'> : never;

/** Writes a location without its secrets, in the form in which an admin enters it. */
export function formatBackupLocation(location: WithoutKey<BackupLocation>): string {
  if (location.kind === 'folder') return location.path;
  if (location.kind === 's3') return `s3:${location.url}`;
  const { user, host, port } = location;
  return `sftp://${user}@${host.includes(':') ? `[${host}]` : host}${port === 22 ? '' : `:${port}`}${location.path}`;
}

/** Everything besides the repositories that is needed to rebuild a cluster. */
export const recoveryKit = z.object({
  format: z.literal('directorate-recovery-kit/1'),
  clusterId: id,
  clusterName: z.string().nullable(),
  createdAt: instant,
  location: backupLocation,
  /** Encrypts the repositories of stores and database services. */
  password: secret,
  /** One of these opens a disk or a place that was not in use when `password` replaced it. */
  formerPasswords: z.array(secret).optional(),
  /** Encrypts the manager's repository. That repository has the cluster's keys, so no node gets this password. */
  managerPassword: secret,
});

export type BackupLocation = z.infer<typeof backupLocation>;
export type BackupCredentials = z.infer<typeof credentials>;
export type CredentialChange = z.infer<typeof credentialChange>;
export type RecoveryKit = z.infer<typeof recoveryKit>;
export type BackupDestinationSection = z.infer<typeof backupDestinationSection>;
export type DestinationTest = z.infer<typeof destinationTest>;
export type DestinationTestResult = z.infer<typeof destinationTestResult>;
