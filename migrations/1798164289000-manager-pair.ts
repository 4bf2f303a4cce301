import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Two machines can take turns as the manager. */
export class ManagerPair1798164289000 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE cluster ADD manager_pair jsonb');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE cluster DROP manager_pair');
  }
}
