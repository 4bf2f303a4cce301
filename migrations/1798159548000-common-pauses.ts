import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Sites that switch in one pause, and what a pause was spent on, for the forecast of the next. */
export class CommonPauses1798159548000 implements MigrationInterface {
  readonly name = 'CommonPauses1798159548000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(
      `ALTER TABLE site_move ADD COLUMN together boolean NOT NULL DEFAULT false, ADD COLUMN files bigint, ADD COLUMN last_round_ms int`,
    );
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE site_move DROP COLUMN together, DROP COLUMN files, DROP COLUMN last_round_ms');
  }
}
