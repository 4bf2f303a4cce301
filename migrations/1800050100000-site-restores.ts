import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The restores of sites that the manager drives. A finished one stays, because it can be undone. */
export class SiteRestores1800050100000 implements MigrationInterface {
  readonly name = 'SiteRestores1800050100000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      CREATE TABLE site_restore (
        operation_id char(26) PRIMARY KEY,
        site_id char(26) NOT NULL,
        is_open boolean NOT NULL,
        hold text CHECK (hold IN ('paused', 'closed')),
        terms jsonb NOT NULL,
        progress jsonb NOT NULL);
      CREATE UNIQUE INDEX site_restore_open ON site_restore (site_id) WHERE is_open;
      CREATE TRIGGER announce_change AFTER INSERT OR UPDATE OR DELETE OR TRUNCATE ON site_restore
        FOR EACH STATEMENT EXECUTE FUNCTION announce_change()`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE site_restore');
  }
}
