import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Lists the mail domains whose MX records lead to another provider. */
export class MovedMailDomains1800090003000 implements MigrationInterface {
  readonly name = 'MovedMailDomains1800090003000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query('CREATE TABLE moved_mail_domain (domain text PRIMARY KEY)');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE moved_mail_domain');
  }
}
