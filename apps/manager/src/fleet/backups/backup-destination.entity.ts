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

  /** Null if no recovery kit with the present location and credentials was downloaded. */
  @Column('timestamptz', { nullable: true })
  kitDownloadedAt!: Date | null;
}

type Cipher = Pick<SecretCipher, 'decrypt'>;
export type DecryptedDestination = Pick<RecoveryKit, 'location' | 'password' | 'managerPassword'>;

export interface RenewedKit extends RecoveryKit {
  /** Former credentials that still work at the destination. */
  readonly replaced?: BackupCredentials;
}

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
 * Enables backups with the location and credentials of a recovery kit. The lost nodes no longer count as holders, so that
 * the recovery does not replace these credentials at once.
 */
export async function writeBackupCredentials(
  tx: Pick<EntityManager, 'query'>,
  cipher: Pick<SecretCipher, 'encrypt'>,
  kit: RenewedKit,
): Promise<void> {
  const { location, password } = await encryptCredentials(kit, cipher);
  const plain = kit.location;
  await tx.query(
    `UPDATE backup_destination SET location = $1, password = $2, ssh_private_key = coalesce($3, ssh_private_key),
       ssh_public_key = coalesce($4, ssh_public_key), holder_ids = '{}', next_holder_ids = '{}',
       former_credentials = $5, former_passwords = $6, is_enabled = true, warnings = '{}', revision = revision + 1`,
    [
      location,
      password,
      location.kind === 'sftp' ? location.privateKey : null,
      plain.kind === 'sftp' ? readEd25519PublicKey(plain.privateKey) : null,
      kit.replaced === undefined ? null : await encryptCredentials(kit.replaced, cipher),
      await Promise.all((kit.formerPasswords ?? []).map((former) => encrypt(former, cipher))),
    ],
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
  { formerPasswords }: BackupDestinationEntity,
  cipher: Cipher,
): Promise<string[]> => Promise.all(formerPasswords.map((text) => decrypt(text, cipher)));
