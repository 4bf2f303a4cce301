import type { MigrationInterface, QueryRunner } from 'typeorm';

/** An event about a change of state names the new state. Earlier events have it only in their message. */
export class EventState1799000600000 implements MigrationInterface {
  readonly name = 'EventState1799000600000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE event ADD state text');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE event DROP state');
  }
}
