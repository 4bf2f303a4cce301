import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Where the cluster's backups go, and the passwords that encrypt them. */
export class BackupDestination1799100100000 implements MigrationInterface {
  readonly name = 'BackupDestination1799100100000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`CREATE TABLE backup_destination (
      id char(26) PRIMARY KEY,
      revision int NOT NULL,
      created_at timestamptz(3) NOT NULL DEFAULT now(),
      updated_at timestamptz(3) NOT NULL DEFAULT now(),
      is_enabled boolean NOT NULL,
      location jsonb,
      marker_id text,
      tested_node_ids text[] NOT NULL DEFAULT '{}',
      warnings text[] NOT NULL,
      password text NOT NULL,
      manager_password text NOT NULL,
      ssh_private_key text NOT NULL,
      ssh_public_key text NOT NULL,
      kit_downloaded_at timestamptz(3))`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE backup_destination');
  }
}
