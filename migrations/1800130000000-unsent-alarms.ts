import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Records which alarms nobody was notified of, because they were raised while notifications were off. */
export class UnsentAlarms1800130000000 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE alarm_told ADD is_unsent boolean NOT NULL DEFAULT false');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE alarm_told DROP is_unsent');
  }
}
