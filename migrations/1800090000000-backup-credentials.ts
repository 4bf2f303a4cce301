import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Which nodes know the credentials of the backups, and which credentials a removed node may still use. */
export class BackupCredentials1800090000000 implements MigrationInterface {
  readonly name = 'BackupCredentials1800090000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`ALTER TABLE backup_destination
      ADD holder_ids text[] NOT NULL DEFAULT '{}', ADD former_credentials jsonb, ADD exposed_access_key_id text,
      ADD next_holder_ids text[] NOT NULL DEFAULT '{}', ADD former_passwords text[] NOT NULL DEFAULT '{}'`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(`ALTER TABLE backup_destination
      DROP holder_ids, DROP former_credentials, DROP exposed_access_key_id, DROP next_holder_ids, DROP former_passwords`);
  }
}
