import type { MigrationInterface, QueryRunner } from 'typeorm';

/** When each site was last backed up and verified. A node that takes over does not know what the other one has verified. */
export class BackupVerification1799100300000 implements MigrationInterface {
  readonly name = 'BackupVerification1799100300000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`CREATE TABLE backup_repository (
      subject_id char(26) PRIMARY KEY,
      revision text,
      first_seen_at timestamptz(3) NOT NULL,
      checked_at timestamptz(3))`);
    await runner.query(`CREATE TABLE backup_part (
      subject_id char(26) NOT NULL REFERENCES backup_repository ON DELETE CASCADE,
      key text NOT NULL,
      first_seen_at timestamptz(3) NOT NULL,
      backed_up_at timestamptz(3),
      verified_at timestamptz(3),
      attempted_at timestamptz(3),
      failure text,
      PRIMARY KEY (subject_id, key))`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE backup_part, backup_repository');
  }
}
