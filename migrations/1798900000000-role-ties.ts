import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Lets a writer role stay with another one. */
export class RoleTies1798900000000 implements MigrationInterface {
  readonly name = 'RoleTies1798900000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE writer_role_order ADD COLUMN stays_with_id char(26)');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE writer_role_order DROP COLUMN stays_with_id');
  }
}
