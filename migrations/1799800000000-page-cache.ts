import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * Adds the page cache and PHP's caches. Earlier revisions get the new columns too, so that a rollback turns the caches
 * off, and so that a site which a rollback brings back has its former store. As rows and revisions agree, the
 * sites are not noted as changed.
 */
export class PageCache1799800000000 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      ALTER TABLE site ADD uses_page_cache boolean NOT NULL DEFAULT false, ADD caches_links boolean NOT NULL DEFAULT false,
        ADD former_store text, ADD pages_purged_at timestamptz(3), ADD php_restarted_at timestamptz(3);
      ALTER TABLE site DISABLE TRIGGER note_touched_row;
      UPDATE site SET former_store = store.name FROM store WHERE store.id = site.store_id;
      ALTER TABLE site ENABLE TRIGGER note_touched_row;
      UPDATE configuration_object o SET body = body || jsonb_build_object(
        'uses_page_cache', false,
        'caches_links', false,
        'former_store', (SELECT store.name FROM site_identity i JOIN store ON store.id = i.store_id WHERE i.site_id = o.id))
      WHERE type = 'site';
      ALTER TABLE site_traffic ADD page_requests bigint NOT NULL DEFAULT 0, ADD cache_hits bigint NOT NULL DEFAULT 0`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(`
      ALTER TABLE site_traffic DROP page_requests, DROP cache_hits;
      UPDATE configuration_object SET body = body - 'uses_page_cache' - 'caches_links' - 'former_store' WHERE type = 'site';
      ALTER TABLE site DROP uses_page_cache, DROP caches_links, DROP former_store, DROP pages_purged_at, DROP php_restarted_at`);
  }
}
