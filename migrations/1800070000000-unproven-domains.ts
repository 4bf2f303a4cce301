import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Records which domains a customer has added or ordered without proof. The existing domains count as proven. */
export class UnprovenDomains1800070000000 implements MigrationInterface {
  readonly name = 'UnprovenDomains1800070000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`ALTER TABLE site ADD unproven_domains jsonb NOT NULL DEFAULT '{}'`);
    await runner.query(`UPDATE configuration_object SET body = body || '{"unproven_domains": {}}' WHERE type = 'site'`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(`UPDATE configuration_object SET body = body - 'unproven_domains' WHERE type = 'site'`);
    await runner.query('ALTER TABLE site DROP unproven_domains');
  }
}
