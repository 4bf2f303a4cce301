import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The current or latest run that makes the cluster highly available. The table has at most one row. */
export class HaRun1798800000000 implements MigrationInterface {
  readonly name = 'HaRun1798800000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`CREATE TABLE ha_run (
      is_only boolean PRIMARY KEY DEFAULT true CHECK (is_only),
      run jsonb NOT NULL)`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE ha_run');
  }
}
