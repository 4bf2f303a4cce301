import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Whether the web servers keep the files of a site open. */
export class OpenFiles1798178192000 implements MigrationInterface {
  readonly name = 'OpenFiles1798178192000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE site ADD keeps_files_open boolean NOT NULL DEFAULT false');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE site DROP keeps_files_open');
  }
}
