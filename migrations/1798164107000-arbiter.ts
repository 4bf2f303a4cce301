import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The voters of the cluster's one arbiter, and their certificates. */
export class Arbiter1798164107000 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`CREATE TABLE arbiter (
      is_only boolean PRIMARY KEY DEFAULT true CHECK (is_only),
      record jsonb NOT NULL)`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE arbiter');
  }
}
