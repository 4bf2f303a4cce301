import type { MigrationInterface, QueryRunner } from 'typeorm';

const isPublished = (row: string): string => `(coalesce(${row}.public_address, ${row}.paired_with) IS NOT NULL)`;
const STAMP = 'EXECUTE FUNCTION stamp_sites_with_zones()';

/** Adds public addresses behind NAT, and pairs of IPv4 and IPv6. Zones depend on both, so their serials must rise. */
export class PublicAddresses1799600100000 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      ALTER TABLE address ADD public_address text, ADD paired_with text;
      UPDATE configuration_object SET body = body || '{"public_address": null, "paired_with": null}' WHERE type = 'address';
      CREATE TRIGGER stamp_zones_for_new AFTER INSERT OR UPDATE ON address FOR EACH ROW WHEN ${isPublished('NEW')} ${STAMP};
      CREATE TRIGGER stamp_zones_for_old AFTER DELETE OR UPDATE ON address FOR EACH ROW WHEN ${isPublished('OLD')} ${STAMP}`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(`
      UPDATE configuration_object SET body = body - 'public_address' - 'paired_with' WHERE type = 'address';
      ALTER TABLE address DROP public_address CASCADE, DROP paired_with CASCADE`);
  }
}
