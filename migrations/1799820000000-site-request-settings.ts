import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Existing sites get no setting, so `index.html` stays their start page where it lies beside an `index.php`. */
export class SiteRequestSettings1799820000000 implements MigrationInterface {
  readonly name = 'SiteRequestSettings1799820000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`ALTER TABLE site ADD request_settings jsonb NOT NULL DEFAULT '{}'`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE site DROP request_settings');
  }
}
