import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Whether an operator has allowed a shell for the owner of a site. */
export class SiteShell1799810000000 implements MigrationInterface {
  readonly name = 'SiteShell1799810000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE site ADD allows_shell boolean NOT NULL DEFAULT false');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE site DROP allows_shell');
  }
}
