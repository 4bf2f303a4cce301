import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The role of users who see only the sites that they have a grant on. */
export class CustomerRole1798500090000 implements MigrationInterface {
  readonly name = 'CustomerRole1798500090000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`ALTER TABLE app_user DROP CONSTRAINT app_user_role_check,
      ADD CONSTRAINT app_user_role_check CHECK (role IN ('admin', 'operator', 'viewer', 'customer'))`);
  }

  async down(runner: QueryRunner): Promise<void> {
    // A viewer could read all sites.
    await runner.query(`UPDATE app_user SET role = 'viewer', is_enabled = false WHERE role = 'customer'`);
    await runner.query(`ALTER TABLE app_user DROP CONSTRAINT app_user_role_check,
      ADD CONSTRAINT app_user_role_check CHECK (role IN ('admin', 'operator', 'viewer'))`);
  }
}
