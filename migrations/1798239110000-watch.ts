import type { MigrationInterface, QueryRunner } from 'typeorm';

/** One row: when a manager last looked at the cluster, and when none did. */
export class Watch1798239110000 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`CREATE TABLE watch (
      is_only boolean PRIMARY KEY DEFAULT true CHECK (is_only),
      looked_at timestamptz NOT NULL,
      gaps jsonb NOT NULL
    )`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE watch');
  }
}
