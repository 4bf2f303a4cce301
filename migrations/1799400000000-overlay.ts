import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The overlay network, and each node's place in it. A row outlives its node until the other nodes have been told. */
export class Overlay1799400000000 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE cluster ADD COLUMN overlay jsonb');
    await runner.query(`CREATE TABLE overlay_host (
      machine_id char(26) PRIMARY KEY,
      host_number int NOT NULL UNIQUE,
      public_key text UNIQUE)`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE overlay_host');
    await runner.query('ALTER TABLE cluster DROP COLUMN overlay');
  }
}
