import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A store can be on two machines. */
export class StoreReplica1798181952000 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE store ADD replica jsonb');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE store DROP replica');
  }
}
