import type { MigrationInterface, QueryRunner } from 'typeorm';

const setTo = (target: number): string =>
  `ALTER TABLE sms.message ALTER history SET STATISTICS ${target}, ALTER body SET STATISTICS ${target}`;

/** No plan depends on the histories and texts of messages, and ANALYZE spends most of its time sorting them. */
export class SmsStatistics1798180837000 implements MigrationInterface {
  readonly name = 'SmsStatistics1798180837000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(setTo(0));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(setTo(-1));
  }
}
