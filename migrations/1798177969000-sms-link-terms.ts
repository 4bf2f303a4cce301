import type { MigrationInterface, QueryRunner } from 'typeorm';

const UP = [
  `CREATE TABLE IF NOT EXISTS sms.link_term (link_id text PRIMARY KEY, arbiter_id text NOT NULL, epoch bigint NOT NULL)`,
];
const DOWN = [`DROP TABLE sms.link_term`];

/** The newest epoch that the arbiter gave each link. A restore leaves the journal as it is, so the table may be there. */
export class SmsLinkTerms1798177969000 implements MigrationInterface {
  readonly name = 'SmsLinkTerms1798177969000';

  async up(runner: QueryRunner): Promise<void> {
    for (const statement of UP) await runner.query(statement);
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const statement of DOWN) await runner.query(statement);
  }
}
