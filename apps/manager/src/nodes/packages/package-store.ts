import type { FileHandle } from 'node:fs/promises';
import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { MOST_PACKAGES } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import { readAt } from './debian/ar-members.js';
import { CHUNK_BYTES, PACKAGE_ROWS, type Query, type StoredPackage } from './stored-package.js';

/**
 * Keeps packages in PostgreSQL, so that the standby of a manager pair has each one when its upload is confirmed. A
 * package is unused, or in the repository of the latest upgrade, or proven by an upgrade that has succeeded.
 */
@Injectable()
export class PackageStore {
  constructor(private readonly transactor: Transactor) {}

  readonly query: Query = (statement, parameters) => rowsOf(this.transactor.reader, statement, parameters);

  /** Stores a package in place of the oldest unused ones, and returns it. A file that is stored already keeps its id. */
  async add(tx: EntityManager, added: StoredPackage, contents: FileHandle): Promise<StoredPackage> {
    const { id, name, version, architecture, release, control, sha256, bytes, uploadedAt } = added;
    await lockUntilCommit(tx, 'packages');
    const [{ id: storedId } = added] = await rowsOf<{ id: string }>(
      tx,
      `INSERT INTO package_file (id, name, version, architecture, release, control, sha256, bytes, uploaded_at)
       VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9) ON CONFLICT (sha256) DO UPDATE SET uploaded_at = $9 RETURNING id`,
      [id, name, version, architecture, release, control, sha256, bytes, uploadedAt],
    );
    if (storedId !== id) return { ...added, id: storedId };
    for (let position = 0; position < bytes; position += CHUNK_BYTES) {
      const data = await readAt(contents, position, CHUNK_BYTES);
      await tx.query('INSERT INTO package_chunk (file_id, position, data) VALUES ($1, $2, $3)', [id, position, data]);
    }
    await tx.query(
      `DELETE FROM package_file WHERE id IN (SELECT id FROM package_file WHERE repository_id IS NULL AND NOT is_proven
         ORDER BY uploaded_at DESC OFFSET $1)`,
      [MOST_PACKAGES],
    );
    return added;
  }

  /** Throws if one of the packages is not stored. */
  async findAll(ids: readonly string[], manager = this.transactor.reader): Promise<StoredPackage[]> {
    const found = await rowsOf<StoredPackage>(
      manager,
      `${PACKAGE_ROWS} WHERE id = ANY($1) ORDER BY name, architecture`,
      [ids],
    );
    const missingId = ids.find((id) => !found.some((one) => one.id === id));
    if (missingId === undefined) return found;
    throw new DomainError('not-found', `The manager has no package ${missingId}.`, {
      hint: `Upload the packages again. The manager keeps only the last ${MOST_PACKAGES} uploads that no run has used.`,
    });
  }

  /** Makes these packages the content of a repository, which replaces the former repository. */
  async publish(tx: EntityManager, repositoryId: string, ids: readonly string[]): Promise<void> {
    await lockUntilCommit(tx, 'packages');
    await this.findAll(ids, tx);
    await tx.query('UPDATE package_file SET repository_id = CASE WHEN id = ANY($2) THEN $1 END', [repositoryId, ids]);
  }

  async isPublished(repositoryId: string): Promise<boolean> {
    return (await this.query('SELECT id FROM package_file WHERE repository_id = $1', [repositoryId])).length > 0;
  }

  /** Records that an upgrade from the repository has succeeded, and deletes the packages that it has superseded. */
  async markProven(tx: EntityManager, repositoryId: string): Promise<void> {
    await lockUntilCommit(tx, 'packages');
    await tx.query('UPDATE package_file SET is_proven = true WHERE repository_id = $1', [repositoryId]);
    await tx.query(
      `DELETE FROM package_file old USING package_file new
       WHERE new.repository_id = $1 AND old.repository_id IS DISTINCT FROM $1
         AND (string_to_array(old.release, '.')::int[] < string_to_array(new.release, '.')::int[]
           OR (old.release, old.name, old.architecture) = (new.release, new.name, new.architecture))`,
      [repositoryId],
    );
  }

  listProven(release: string): Promise<StoredPackage[]> {
    return this.query(`${PACKAGE_ROWS} WHERE is_proven AND release = $1`, [release]);
  }
}
