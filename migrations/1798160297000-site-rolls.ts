import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Changes of PHP pools reach the nodes in waves, and the use of each site is remembered. */
export class SiteRolls1798160297000 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE cluster ADD min_healthy_nodes int');
    await runner.query(`CREATE TABLE site_roll (
      machine_id char(26) PRIMARY KEY REFERENCES machine (id) ON DELETE CASCADE,
      waiting jsonb,
      taking jsonb)`);
    await runner.query(`CREATE TABLE site_roll_operation (
      operation_id char(26) PRIMARY KEY REFERENCES operation (id) ON DELETE CASCADE)`);
    await runner.query(`CREATE TABLE site_usage (
      site_id char(26) NOT NULL REFERENCES site (id) ON DELETE CASCADE,
      day timestamptz NOT NULL,
      used_bytes float8 NOT NULL,
      PRIMARY KEY (site_id, day))`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE site_usage, site_roll_operation, site_roll');
    await runner.query('ALTER TABLE cluster DROP min_healthy_nodes');
  }
}
