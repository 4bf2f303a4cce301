import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The mail addresses of users, and the links with which customers reset their passwords. */
export class PasswordResets1799970000000 implements MigrationInterface {
  readonly name = 'PasswordResets1799970000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`ALTER TABLE app_user ADD email text NOT NULL DEFAULT ''`);
    await runner.query(`CREATE TABLE password_reset_link (
      secret_hash text PRIMARY KEY,
      user_id char(26) NOT NULL REFERENCES app_user (id) ON DELETE CASCADE,
      login_hash text NOT NULL,
      created_at timestamptz NOT NULL)`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE password_reset_link');
    await runner.query('ALTER TABLE app_user DROP email');
  }
}
