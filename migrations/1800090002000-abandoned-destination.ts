import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Whether the admin has given up a backup destination whose credentials cannot be replaced. */
export class AbandonedDestination1800090002000 implements MigrationInterface {
  readonly name = 'AbandonedDestination1800090002000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE backup_destination ADD is_abandoned boolean NOT NULL DEFAULT false');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE backup_destination DROP is_abandoned');
  }
}
