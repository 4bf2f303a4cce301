import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Whether a site is served by Apache behind nginx. */
export class SiteApache1798500080000 implements MigrationInterface {
  readonly name = 'SiteApache1798500080000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE site ADD uses_apache boolean NOT NULL DEFAULT false');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE site DROP uses_apache');
  }
}
