import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * Makes the trigger of the opt-outs use its index. If autovacuum has just seen an empty table, the trigger would
 * otherwise scan the table for each number of a restore, which takes minutes for 30,000 numbers.
 */
export class OptOutPlans1799990000000 implements MigrationInterface {
  readonly name = 'OptOutPlans1799990000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER FUNCTION sms.log_opt_out SET enable_seqscan = off');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER FUNCTION sms.log_opt_out RESET enable_seqscan');
  }
}
