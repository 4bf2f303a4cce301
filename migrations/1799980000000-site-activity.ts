import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Finds the operations on the objects of a site, which are named `SITE/NAME`. */
export class SiteActivity1799980000000 implements MigrationInterface {
  readonly name = 'SiteActivity1799980000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`CREATE INDEX operation_site_name ON operation (split_part(subject_name, '/', 1))`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP INDEX operation_site_name');
  }
}
