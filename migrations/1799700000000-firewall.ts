import type { MigrationInterface, QueryRunner } from 'typeorm';

const TABLES = ['firewall', 'firewall_rule'];
const TYPES = `('firewall', 'firewall-rule')`;

/** The settings of the firewall, and the admin's own rules. */
export class Firewall1799700000000 implements MigrationInterface {
  readonly name = 'Firewall1799700000000';

  async up(runner: QueryRunner): Promise<void> {
    for (const table of TABLES) {
      await runner.query(`CREATE TABLE ${table} (
        id char(26) PRIMARY KEY,
        revision int NOT NULL,
        created_at timestamptz(3) NOT NULL DEFAULT now(),
        updated_at timestamptz(3) NOT NULL DEFAULT now(),
        tags text[] NOT NULL DEFAULT '{}',
        name text NOT NULL UNIQUE,
        spec jsonb NOT NULL)`);
      await runner.query(`CREATE TRIGGER note_touched_row AFTER INSERT OR UPDATE OR DELETE ON ${table}
        FOR EACH ROW EXECUTE FUNCTION note_touched_row()`);
    }
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(`DROP TABLE ${TABLES.join(', ')}`);
    await runner.query(`DELETE FROM configuration_object WHERE type IN ${TYPES}`);
    await runner.query(`DELETE FROM configuration_change WHERE subject_type IN ${TYPES}`);
    await runner.query(`DELETE FROM event WHERE subject_type IN ${TYPES}`);
  }
}
