import type { MigrationInterface, QueryRunner } from 'typeorm';

const TYPES = `('mail-service', 'mail-domain', 'mailbox', 'mail-forwarder')`;

const UP = [
  `CREATE TABLE mail_service (
    id char(26) PRIMARY KEY,
    revision int NOT NULL,
    created_at timestamptz(3) NOT NULL DEFAULT now(),
    updated_at timestamptz(3) NOT NULL DEFAULT now(),
    tags text[] NOT NULL DEFAULT '{}',
    name text NOT NULL UNIQUE,
    spec jsonb NOT NULL)`,
  `CREATE TRIGGER note_touched_row AFTER INSERT OR UPDATE OR DELETE ON mail_service
    FOR EACH ROW EXECUTE FUNCTION note_touched_row()`,
  // Zones have records that name the service.
  `CREATE TRIGGER stamp_sites_with_zones AFTER INSERT OR UPDATE OR DELETE ON mail_service
    FOR EACH ROW EXECUTE FUNCTION stamp_sites_with_zones()`,
];
const DOWN = [
  'DROP TABLE mail_service',
  `DELETE FROM site_object WHERE kind IN ${TYPES}`,
  `DELETE FROM automatic_certificate WHERE id = 'mail'`,
  `UPDATE machine SET roles = array_remove(roles, 'mail')`,
  `DELETE FROM configuration_object WHERE type IN ${TYPES}`,
  `DELETE FROM configuration_change WHERE subject_type IN ${TYPES}`,
  `DELETE FROM event WHERE subject_type IN ${TYPES}`,
];

/** The settings of the mail service. Mail domains, mailboxes and forwarders are objects of sites. */
export class Mail1798700010000 implements MigrationInterface {
  readonly name = 'Mail1798700010000';

  async up(runner: QueryRunner): Promise<void> {
    for (const statement of UP) await runner.query(statement);
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const statement of DOWN) await runner.query(statement);
  }
}
