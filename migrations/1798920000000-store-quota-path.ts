import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The directory on an external NFS server whose quotas the cluster sets. */
export class StoreQuotaPath1798920000000 implements MigrationInterface {
  readonly name = 'StoreQuotaPath1798920000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE store ADD COLUMN quota_path text');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE store DROP COLUMN quota_path');
  }
}
