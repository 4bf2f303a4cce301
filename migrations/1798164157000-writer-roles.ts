import type { MigrationInterface, QueryRunner } from 'typeorm';

/** What admins have ordered for writer roles, and how these have moved. The roles themselves belong to their capabilities. */
export class WriterRoles1798164157000 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`CREATE TABLE redundancy_settings (
      id char(26) PRIMARY KEY,
      revision int NOT NULL,
      created_at timestamptz NOT NULL DEFAULT now(),
      updated_at timestamptz NOT NULL DEFAULT now(),
      spec jsonb NOT NULL,
      disabled jsonb)`);
    await runner.query(`CREATE TABLE writer_role_order (
      role_id char(26) PRIMARY KEY,
      lock jsonb,
      move jsonb,
      last_drill jsonb)`);
    await runner.query(`CREATE TABLE writer_role_switch (
      id char(26) PRIMARY KEY,
      role_id char(26) NOT NULL,
      fingerprint text NOT NULL,
      certificate jsonb NOT NULL,
      UNIQUE (role_id, fingerprint))`);
    await runner.query('CREATE INDEX writer_role_switch_order ON writer_role_switch (role_id, id)');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE writer_role_switch, writer_role_order, redundancy_settings');
  }
}
