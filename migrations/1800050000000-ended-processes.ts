import type { MigrationInterface, QueryRunner } from 'typeorm';

/** When the app servers were last asked to end all processes of a site. */
export class EndedProcesses1800050000000 implements MigrationInterface {
  readonly name = 'EndedProcesses1800050000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE site ADD processes_ended_at timestamptz(3)');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE site DROP processes_ended_at');
  }
}
