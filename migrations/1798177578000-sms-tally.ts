import type { MigrationInterface, QueryRunner } from 'typeorm';

const UP = [
  `CREATE TABLE IF NOT EXISTS sms.tally (border text COLLATE "C" NOT NULL, counts jsonb NOT NULL)`,
  `INSERT INTO sms.tally SELECT '', '{}' WHERE NOT EXISTS (SELECT FROM sms.tally)`,
  `CREATE TABLE IF NOT EXISTS sms.late_change (id text COLLATE "C" NOT NULL, former text NOT NULL, state text)`,
  `CREATE OR REPLACE FUNCTION sms.note_late_change() RETURNS trigger LANGUAGE plpgsql AS $$
    BEGIN INSERT INTO sms.late_change VALUES (OLD.id, OLD.state, NEW.state); RETURN NULL; END $$`,
  `DROP TRIGGER IF EXISTS late_change ON sms.message`,
  `CREATE TRIGGER late_change AFTER UPDATE OF state OR DELETE ON sms.message FOR EACH ROW
    WHEN (OLD.accepted_at < now() - interval '5 min') EXECUTE FUNCTION sms.note_late_change()`,
];
const DOWN = [`DROP FUNCTION sms.note_late_change CASCADE`, `DROP TABLE sms.tally, sms.late_change`];

/** Counts of the messages before a border, and what changed in them since. A restore leaves the journal as it is, so all may be there. */
export class SmsTally1798177578000 implements MigrationInterface {
  readonly name = 'SmsTally1798177578000';

  async up(runner: QueryRunner): Promise<void> {
    for (const statement of UP) await runner.query(statement);
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const statement of DOWN) await runner.query(statement);
  }
}
