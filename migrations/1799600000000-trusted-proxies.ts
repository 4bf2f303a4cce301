import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Adds trusted proxies, and their downloaded lists. A list is not configuration, so an undo leaves it current. */
export class TrustedProxies1799600000000 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      CREATE TABLE trusted_proxy (LIKE service_domain INCLUDING ALL);
      CREATE TRIGGER announce_change AFTER INSERT OR UPDATE OR DELETE OR TRUNCATE ON trusted_proxy
        FOR EACH STATEMENT EXECUTE FUNCTION announce_change();
      CREATE TABLE proxy_list (
        url text PRIMARY KEY,
        networks text[],
        downloaded_at timestamptz,
        attempted_at timestamptz NOT NULL,
        fault text)`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE trusted_proxy, proxy_list');
    await runner.query(`DELETE FROM configuration_object WHERE type = 'trusted-proxy'`);
  }
}
