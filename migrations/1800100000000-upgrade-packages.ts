import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The packages that admins upload for a rolling upgrade. Backups leave out the rows of both tables. */
export class UpgradePackages1800100000000 implements MigrationInterface {
  readonly name = 'UpgradePackages1800100000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`CREATE TABLE package_file (
      id char(26) PRIMARY KEY,
      name text NOT NULL,
      version text NOT NULL,
      architecture text NOT NULL,
      release text NOT NULL,
      control text NOT NULL,
      sha256 char(64) NOT NULL UNIQUE,
      bytes int NOT NULL,
      uploaded_at timestamptz(3) NOT NULL,
      repository_id char(26),
      is_proven boolean NOT NULL DEFAULT false)`);
    await runner.query(`CREATE TABLE package_chunk (
      file_id char(26) REFERENCES package_file (id) ON DELETE CASCADE,
      position int,
      data bytea NOT NULL,
      PRIMARY KEY (file_id, position))`);
    // Packages are compressed already.
    await runner.query('ALTER TABLE package_chunk ALTER data SET STORAGE EXTERNAL');
    await runner.query(`ALTER TABLE rolling_run ADD packages jsonb NOT NULL DEFAULT '[]'`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE rolling_run DROP packages');
    await runner.query('DROP TABLE package_chunk, package_file');
  }
}
