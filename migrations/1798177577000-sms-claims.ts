import type { MigrationInterface, QueryRunner } from 'typeorm';

const UP = [`ALTER TABLE sms.message ADD COLUMN IF NOT EXISTS claim bigint`];
const DOWN = [`ALTER TABLE sms.message DROP COLUMN claim`];

/** By which call a gateway took a message. A restore leaves the journal as it is, so the column may be there. */
export class SmsClaims1798177577000 implements MigrationInterface {
  readonly name = 'SmsClaims1798177577000';

  async up(runner: QueryRunner): Promise<void> {
    for (const statement of UP) await runner.query(statement);
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const statement of DOWN) await runner.query(statement);
  }
}
