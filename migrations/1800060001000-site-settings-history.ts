import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * Adds to the revisions of sites the settings that earlier migrations added only to the table. An undo writes only the
 * columns that a revision has, so it could not take back the first change of such a setting.
 */
export class SiteSettingsHistory1800060001000 implements MigrationInterface {
  readonly name = 'SiteSettingsHistory1800060001000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      UPDATE configuration_object o SET body = jsonb_build_object(
        'keeps_files_open', false,
        'document_root', '',
        'uses_apache', false,
        'allows_shell', false,
        'allows_direct_smtp', EXISTS (SELECT FROM site WHERE site.id = o.id AND allows_direct_smtp)) || body
      WHERE type = 'site'`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(`UPDATE configuration_object SET body = body - 'allows_direct_smtp' WHERE type = 'site'`);
  }
}
