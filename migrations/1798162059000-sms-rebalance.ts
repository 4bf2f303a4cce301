import type { MigrationInterface, QueryRunner } from 'typeorm';

/** How many binds a gateway is asked to keep. A restore leaves the journal as it is, so the column may be there. */
export class SmsRebalance1798162059000 implements MigrationInterface {
  readonly name = 'SmsRebalance1798162059000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE sms.gateway ADD COLUMN IF NOT EXISTS keep_binds int');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE sms.gateway DROP COLUMN keep_binds');
  }
}
