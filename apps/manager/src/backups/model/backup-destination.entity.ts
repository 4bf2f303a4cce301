import { Column, Entity, type EntityManager } from 'typeorm';
import type { BackupCredentials, BackupLocation, RecoveryKit } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { readEd25519PublicKey } from '#libs/uploads';
import { readEntities } from '../../platform/database/prepared.js';
import { VersionedEntity } from '../../platform/database/versioned.entity.js';
import { SEALED } from '../../platform/secrets/seal-mark.js';
import type { SecretCipher } from '../../platform/secrets/secret-cipher.js';

/**
 * The table has at most one row, with the cluster's id. The row is never deleted, because earlier backups need its
 * passwords. It is not part of revisions, so no rollback changes where the data goes. All secrets are encrypted.
 */
@Entity('backup_destination')
export class BackupDestinationEntity extends VersionedEntity {
  @Column('boolean')
  isEnabled!: boolean;

  /** Stays when backups are disabled, so that the recovery kit still leads to them. */
  @Column('jsonb', { nullable: true })
  location!: BackupLocation | null;

  @Column('text', { nullable: true })
  markerId!: string | null;

  @Column('text', { array: true, default: '{}' })
  testedNodeIds!: string[];

  /** What the test found when the destination was saved. */
  @Column('text', { array: true })
  warnings!: string[];

  @Column('text')
  password!: string;

  /** All earlier values of `password`. Disks and places that were not in use at a change still have one of them. */
  @Column('text', { array: true, default: '{}' })
  formerPasswords!: string[];

  @Column('text')
  managerPassword!: string;

  @Column('text')
  sshPrivateKey!: string;

  @Column('text')
  sshPublicKey!: string;

  /** The nodes that may know the present credentials. The removal of one of them replaces the credentials. */
  @Column('text', { array: true, default: '{}' })
  holderIds!: string[];

  /** The nodes that were asked to add the next credentials, and so know them already. */
  @Column('text', { array: true, default: '{}' })
  nextHolderIds!: string[];

  /** The credentials that were replaced, until they no longer work at the destination. */
  @Column('jsonb', { nullable: true })
  formerCredentials!: BackupCredentials | null;

  /** An S3 key that a removed node knows. Only the admin can replace it. */
  @Column('text', { nullable: true })
  exposedAccessKeyId!: string | null;

  /** The admin has given up the disabled destination. Its credentials are not replaced until backups are enabled again. */
  @Column('boolean', { default: false })
  isAbandoned!: boolean;

  /** Null if no recovery kit with the present location and credentials was downloaded. */
  @Column('timestamptz', { nullable: true })
  kitDownloadedAt!: Date | null;
}

type Cipher = Pick<SecretCipher, 'decrypt'>;
export type DecryptedDestination = Pick<RecoveryKit, 'location' | 'password' | 'managerPassword'>;

export type KnownCredentials = DecryptedDestination & Pick<RecoveryKit, 'formerPasswords'>;

export interface RenewedCredentials extends BackupCredentials, Pick<RecoveryKit, 'formerPasswords'> {
  /** Former credentials that still work at the destination. */
  readonly replaced?: BackupCredentials;
}

export type RenewedKit = RecoveryKit & RenewedCredentials;

export async function readDestinationRow(tx: EntityManager): Promise<BackupDestinationEntity | undefined> {
  const [row] = await readEntities(tx, BackupDestinationEntity, 'LIMIT 1');
  return row;
}

/** Returns null while backups are disabled. It uses plain SQL, so that it also works without the manager's entities. */
export async function readBackupDestination(
  tx: Pick<EntityManager, 'query'>,
  cipher: Cipher,
): Promise<(DecryptedDestination & { markerId: string | null }) | null> {
  const [row] = await tx.query<(DecryptedDestination & { markerId: string | null })[]>(
    `SELECT location, password, manager_password AS "managerPassword", marker_id AS "markerId"
     FROM backup_destination WHERE is_enabled`,
  );
  return row === undefined ? null : { ...row, ...(await decryptDestination(row, cipher)) };
}

/** Call this before a node's documents are deleted. The periodic search for holders misses one that is only seconds old. */
export async function recordIfCredentialHolder(tx: EntityManager, nodeId: string): Promise<void> {
  await tx.query(
    `UPDATE backup_destination SET holder_ids = holder_ids || $1::text WHERE $1::text <> ALL (holder_ids) AND password IN (
       SELECT document #>> '{sections,backupDestination,password}' FROM machine_state WHERE machine_id = $1::text)`,
    [nodeId],
  );
}

/**
 * Returns null if no destination was ever set. The database may come from the backup of an earlier release and not be
 * migrated yet, so the table or `former_passwords` can be missing.
 */
export async function readKnownCredentials(
  tx: Pick<EntityManager, 'query'>,
  cipher: Cipher,
): Promise<KnownCredentials | null> {
  const tables = await tx.query<unknown[]>(`SELECT WHERE to_regclass('backup_destination') IS NOT NULL`);
  if (tables.length === 0) return null;
  const [row] = await tx.query<(DecryptedDestination & { formerPasswords: string[] })[]>(
    `SELECT location, password, manager_password AS "managerPassword",
       coalesce(to_jsonb(destination) -> 'former_passwords', '[]') AS "formerPasswords"
     FROM backup_destination destination WHERE location IS NOT NULL`,
  );
  if (row === undefined) return null;
  return { ...(await decryptDestination(row, cipher)), formerPasswords: await decryptFormerPasswords(row, cipher) };
}

/** Saves the credentials that open the destination. It skips the columns that an unmigrated database lacks. */
export async function writeBackupCredentials(
  tx: Pick<EntityManager, 'query'>,
  cipher: Pick<SecretCipher, 'encrypt'>,
  renewed: RenewedCredentials,
): Promise<void> {
  const { location: plain, replaced, formerPasswords = [] } = renewed;
  const { location, password } = await encryptCredentials(renewed, cipher);
  const values = {
    location,
    password,
    ...(location.kind === 'sftp' && { ssh_private_key: location.privateKey }),
    ...(plain.kind === 'sftp' && { ssh_public_key: readEd25519PublicKey(plain.privateKey) }),
    former_credentials: replaced === undefined ? null : await encryptCredentials(replaced, cipher),
    former_passwords: await Promise.all(formerPasswords.map((former) => encrypt(former, cipher))),
  };
  const [row] = await tx.query<object[]>('SELECT * FROM backup_destination');
  if (row === undefined) return;
  const written = Object.entries(values).filter(([column]) => column in row);
  const assignments = written.map(([column], index) => `${column} = $${index + 1}`).join(', ');
  await tx.query(
    `UPDATE backup_destination SET ${assignments}, revision = revision + 1`,
    written.map(([, value]) => value),
  );
}

export async function encryptCredentials(
  { location, password }: BackupCredentials,
  cipher: Pick<SecretCipher, 'encrypt'>,
): Promise<BackupCredentials> {
  return {
    location: await convertSecret(location, (secret) => encrypt(secret, cipher)),
    password: await encrypt(password, cipher),
  };
}

const encrypt = async (secret: string, cipher: Pick<SecretCipher, 'encrypt'>): Promise<string> =>
  SEALED + (await cipher.encrypt(secret));

async function convertSecret(
  location: BackupLocation,
  convert: (text: string) => Promise<string>,
): Promise<BackupLocation> {
  if (location.kind === 'sftp') return { ...location, privateKey: await convert(location.privateKey) };
  if (location.kind === 's3') return { ...location, secretAccessKey: await convert(location.secretAccessKey) };
  return location;
}

async function decrypt(text: string, cipher: Cipher): Promise<string> {
  const secret = await cipher.decrypt(text.slice(SEALED.length));
  if (secret !== null) return secret;
  throw new DomainError('conflict', 'The passwords of the backups were encrypted with another key.', {
    hint: "Restore the file secrets.key in the manager's state directory.",
  });
}

export async function decryptDestination(
  { location, password, managerPassword }: DecryptedDestination,
  cipher: Cipher,
): Promise<DecryptedDestination> {
  return {
    location: await convertSecret(location, (text) => decrypt(text, cipher)),
    password: await decrypt(password, cipher),
    managerPassword: await decrypt(managerPassword, cipher),
  };
}

export const decryptFormerPasswords = (
  { formerPasswords }: Pick<BackupDestinationEntity, 'formerPasswords'>,
  cipher: Cipher,
): Promise<string[]> => Promise.all(formerPasswords.map((text) => decrypt(text, cipher)));
