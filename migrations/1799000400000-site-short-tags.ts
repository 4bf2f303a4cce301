import type { MigrationInterface, QueryRunner } from 'typeorm';

/** New sites get PHP's short tags. Existing sites keep the setting of `php.ini`, on which their XML templates may rely. */
export class SiteShortTags1799000400000 implements MigrationInterface {
  readonly name = 'SiteShortTags1799000400000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE site ADD has_short_tags boolean NOT NULL DEFAULT false');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE site DROP has_short_tags');
  }
}
