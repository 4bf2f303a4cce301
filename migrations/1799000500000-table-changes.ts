import type { MigrationInterface, QueryRunner } from 'typeorm';

const TABLES = [
  'alarm',
  'alarm_notification',
  'automatic_certificate',
  'certificate_authority',
  'command',
  'configuration_change',
  'configuration_revision',
  'database_service',
  'dns_service',
  'drain',
  'event',
  'ha_run',
  'machine',
  'machine_state',
  'mail_service',
  'node_maintenance',
  'redundancy_group',
  'redundancy_settings',
  'rolling_run',
  'service_domain',
  'site_move',
  'sms_monitor',
  'store',
  'virtual_service',
  'webhook_delivery',
  'writer_role_order',
  'writer_role_switch',
];

/** Lets PostgreSQL announce writes to these tables, so that the manager need not poll them while nothing happens. */
export class TableChanges1799000500000 implements MigrationInterface {
  readonly name = 'TableChanges1799000500000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`CREATE FUNCTION announce_change() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
      PERFORM pg_notify('directorate_table', TG_TABLE_NAME);
      RETURN NULL;
    END $$`);
    for (const table of TABLES) {
      await runner.query(`CREATE TRIGGER announce_change AFTER INSERT OR UPDATE OR DELETE OR TRUNCATE ON ${table}
        FOR EACH STATEMENT EXECUTE FUNCTION announce_change()`);
    }
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP FUNCTION announce_change CASCADE');
  }
}
