import type { MigrationInterface, QueryRunner } from 'typeorm';

const UP = [
  `CREATE TABLE address_provider (
    id char(26) PRIMARY KEY,
    revision int NOT NULL,
    created_at timestamptz(3) NOT NULL DEFAULT now(),
    updated_at timestamptz(3) NOT NULL DEFAULT now(),
    tags text[] NOT NULL DEFAULT '{}',
    name text NOT NULL UNIQUE,
    spec jsonb NOT NULL)`,
  `CREATE TRIGGER note_touched_row AFTER INSERT OR UPDATE OR DELETE ON address_provider
    FOR EACH ROW EXECUTE FUNCTION note_touched_row()`,
  `CREATE TRIGGER announce_change AFTER INSERT OR UPDATE OR DELETE OR TRUNCATE ON address_provider
    FOR EACH STATEMENT EXECUTE FUNCTION announce_change()`,
];
const DOWN = [
  `DROP TABLE address_provider`,
  `DELETE FROM configuration_object WHERE type = 'address-provider'`,
  `DELETE FROM configuration_change WHERE subject_type = 'address-provider'`,
  `DELETE FROM event WHERE subject_type = 'address-provider'`,
];

/** The hosting providers that route addresses to the nodes. */
export class AddressProvider1799300000000 implements MigrationInterface {
  readonly name = 'AddressProvider1799300000000';

  async up(runner: QueryRunner): Promise<void> {
    for (const statement of UP) await runner.query(statement);
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const statement of DOWN) await runner.query(statement);
  }
}
