import type { MigrationInterface, QueryRunner } from 'typeorm';

const UP = [
  `CREATE TABLE IF NOT EXISTS sms.unmatched_receipt (
    link_id text COLLATE "C" NOT NULL,
    provider_id text COLLATE "C" NOT NULL,
    at timestamptz NOT NULL DEFAULT now(),
    forms text[] NOT NULL,
    receipt jsonb NOT NULL,
    PRIMARY KEY (link_id, provider_id))`,
  `CREATE INDEX IF NOT EXISTS unmatched_receipt_forms ON sms.unmatched_receipt USING gin (forms)`,
  `CREATE INDEX IF NOT EXISTS unmatched_receipt_at ON sms.unmatched_receipt (at)`,
  `CREATE INDEX IF NOT EXISTS unmatched_receipt_spooled ON sms.unmatched_receipt (at) WHERE receipt ? 'isSpooled'`,
  // The latest change for each number, from which gateways update their copies of the opt-outs.
  `CREATE TABLE IF NOT EXISTS sms.opt_out_change (
    number text COLLATE "C" PRIMARY KEY,
    is_out boolean NOT NULL,
    serial bigint GENERATED ALWAYS AS IDENTITY UNIQUE)`,
  // The lock makes changes commit in the order of their serial numbers, so that no gateway skips one.
  `CREATE OR REPLACE FUNCTION sms.log_opt_out() RETURNS trigger LANGUAGE plpgsql AS $$
    BEGIN
      LOCK TABLE sms.opt_out_change IN EXCLUSIVE MODE;
      DELETE FROM sms.opt_out_change WHERE number IN (OLD.number, NEW.number);
      INSERT INTO sms.opt_out_change (number, is_out)
        SELECT DISTINCT number, number IS NOT DISTINCT FROM NEW.number
        FROM unnest(ARRAY[OLD.number, NEW.number]) AS number WHERE number IS NOT NULL;
      RETURN NULL;
    END $$`,
  `DROP TRIGGER IF EXISTS log_change ON sms.opt_out`,
  `CREATE TRIGGER log_change AFTER INSERT OR UPDATE OR DELETE ON sms.opt_out
    FOR EACH ROW EXECUTE FUNCTION sms.log_opt_out()`,
  `INSERT INTO sms.opt_out_change (number, is_out) SELECT number, true FROM sms.opt_out ON CONFLICT DO NOTHING`,
];
const DOWN = [`DROP FUNCTION sms.log_opt_out CASCADE`, `DROP TABLE sms.opt_out_change, sms.unmatched_receipt`];

/** What gateways need to work without the journal. A restore keeps the journal, so all of this may exist already. */
export class SmsSpool1798600000000 implements MigrationInterface {
  readonly name = 'SmsSpool1798600000000';

  async up(runner: QueryRunner): Promise<void> {
    for (const statement of UP) await runner.query(statement);
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const statement of DOWN) await runner.query(statement);
  }
}
