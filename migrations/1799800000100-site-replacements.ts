import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The restores, imports and installations after which the site's PHP has yet to be restarted. */
export class SiteReplacements1799800000100 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`CREATE TABLE site_replacement (
      operation_id char(26) PRIMARY KEY REFERENCES operation (id) ON DELETE CASCADE,
      site_id char(26) NOT NULL,
      restart_id char(26))`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE site_replacement');
  }
}
