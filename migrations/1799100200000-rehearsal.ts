import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Marks a cluster that was recovered from backups as a test, while the original still runs. */
export class Rehearsal1799100200000 implements MigrationInterface {
  readonly name = 'Rehearsal1799100200000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE cluster ADD is_rehearsal boolean NOT NULL DEFAULT false');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE cluster DROP is_rehearsal');
  }
}
