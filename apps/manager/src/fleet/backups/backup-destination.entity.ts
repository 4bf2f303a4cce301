import { Column, Entity, type EntityManager } from 'typeorm';
import type { BackupLocation, RecoveryKit } from '#libs/contracts';
import { DomainError } from '#libs/errors';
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

  @Column('text')
  managerPassword!: string;

  @Column('text')
  sshPrivateKey!: string;

  @Column('text')
  sshPublicKey!: string;

  /** Null if no recovery kit with the present location was downloaded. */
  @Column('timestamptz', { nullable: true })
  kitDownloadedAt!: Date | null;
}

type Cipher = Pick<SecretCipher, 'decrypt'>;
export type DecryptedDestination = Pick<RecoveryKit, 'location' | 'password' | 'managerPassword'>;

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

/** Enables backups at another address of the same repositories, such as the one in a recovery kit. */
export async function writeBackupLocation(
  tx: Pick<EntityManager, 'query'>,
  cipher: Pick<SecretCipher, 'encrypt'>,
  location: BackupLocation,
): Promise<void> {
  const stored = await convertSecret(location, async (secret) => SEALED + (await cipher.encrypt(secret)));
  await tx.query(
    `UPDATE backup_destination SET location = $1, is_enabled = true, warnings = '{}', revision = revision + 1`,
    [stored],
  );
}

async function convertSecret(
  location: BackupLocation,
  convert: (text: string) => Promise<string>,
): Promise<BackupLocation> {
  if (location.kind === 'sftp') return { ...location, privateKey: await convert(location.privateKey) };
  if (location.kind === 's3') return { ...location, secretAccessKey: await convert(location.secretAccessKey) };
  return location;
}

export async function decryptDestination(
  { location, password, managerPassword }: DecryptedDestination,
  cipher: Cipher,
): Promise<DecryptedDestination> {
  const decrypt = async (text: string): Promise<string> => {
    const secret = await cipher.decrypt(text.slice(SEALED.length));
    if (secret !== null) return secret;
    throw new DomainError('conflict', 'The passwords of the backups were encrypted with another key.', {
      hint: "Restore the file secrets.key in the manager's state directory.",
    });
  };
  return {
    location: await convertSecret(location, decrypt),
    password: await decrypt(password),
    managerPassword: await decrypt(managerPassword),
  };
}
