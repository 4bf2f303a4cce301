import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Marks the long commands that wait for their turn on a node. */
export class QueuedCommands1800120000000 implements MigrationInterface {
  readonly name = 'QueuedCommands1800120000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE command ADD is_queued boolean NOT NULL DEFAULT false');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE command DROP is_queued');
  }
}
