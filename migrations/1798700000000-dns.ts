import type { MigrationInterface, QueryRunner } from 'typeorm';

const NOW = 'extract(epoch FROM clock_timestamp())::bigint';
const TYPES = `('dns-service', 'dns-zone')`;

const UP = [
  `CREATE TABLE dns_service (
    id char(26) PRIMARY KEY,
    revision int NOT NULL,
    created_at timestamptz(3) NOT NULL DEFAULT now(),
    updated_at timestamptz(3) NOT NULL DEFAULT now(),
    tags text[] NOT NULL DEFAULT '{}',
    name text NOT NULL UNIQUE,
    spec jsonb NOT NULL)`,
  `CREATE TRIGGER note_touched_row AFTER INSERT OR UPDATE OR DELETE ON dns_service
    FOR EACH ROW EXECUTE FUNCTION note_touched_row()`,

  // The serial of a site's zones rises with each new stamp, so also with an undo, which writes rows directly.
  `ALTER TABLE site_stamp ADD serial bigint NOT NULL DEFAULT ${NOW}`,
  `CREATE FUNCTION raise_serial() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
     NEW.serial := greatest(OLD.serial + 1, ${NOW});
     RETURN NEW;
   END $$`,
  'CREATE TRIGGER raise_serial BEFORE UPDATE ON site_stamp FOR EACH ROW EXECUTE FUNCTION raise_serial()',
  `CREATE FUNCTION stamp_sites_with_zones() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
     UPDATE site_stamp SET stamp = DEFAULT WHERE site_id IN (SELECT site_id FROM site_object WHERE kind = 'dns-zone');
     RETURN NULL;
   END $$`,
  `CREATE TRIGGER stamp_sites_with_zones AFTER INSERT OR UPDATE OR DELETE ON dns_service
    FOR EACH ROW EXECUTE FUNCTION stamp_sites_with_zones()`,
];
const DOWN = [
  'DROP TABLE dns_service',
  'DROP FUNCTION raise_serial, stamp_sites_with_zones CASCADE',
  'ALTER TABLE site_stamp DROP serial',
  `DELETE FROM site_object WHERE kind = 'dns-zone'`,
  `UPDATE machine SET roles = array_remove(roles, 'dns')`,
  `DELETE FROM configuration_object WHERE type IN ${TYPES}`,
  `DELETE FROM configuration_change WHERE subject_type IN ${TYPES}`,
  `DELETE FROM event WHERE subject_type IN ${TYPES}`,
];

/** The settings of the name servers, and the serials of the zones. The zones themselves are objects of sites. */
export class Dns1798700000000 implements MigrationInterface {
  readonly name = 'Dns1798700000000';

  async up(runner: QueryRunner): Promise<void> {
    for (const statement of UP) await runner.query(statement);
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const statement of DOWN) await runner.query(statement);
  }
}
