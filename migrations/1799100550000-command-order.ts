import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Lets a command wait for the success of another command. */
export class CommandOrder1799100550000 implements MigrationInterface {
  readonly name = 'CommandOrder1799100550000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE command ADD waits_for char(26)');
    await runner.query('CREATE INDEX command_waiting ON command (waits_for) WHERE waits_for IS NOT NULL');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DELETE FROM command WHERE waits_for IS NOT NULL');
    await runner.query('ALTER TABLE command DROP waits_for');
  }
}
