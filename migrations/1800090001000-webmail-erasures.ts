import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Lists whose contacts webmail must erase. A row outlives its site, so it has no foreign key. */
export class WebmailErasures1800090001000 implements MigrationInterface {
  readonly name = 'WebmailErasures1800090001000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`CREATE TABLE webmail_erasure (
      id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
      site_id char(26) NOT NULL,
      address text,
      generation int,
      erased_at timestamptz NOT NULL DEFAULT now())`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE webmail_erasure');
  }
}
