import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Counts the mailboxes that each address of a site has had. All present and deleted ones share the first generation. */
export class MailboxGenerations1800070001000 implements MigrationInterface {
  readonly name = 'MailboxGenerations1800070001000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`CREATE TABLE mailbox_address (
      site_id char(26) NOT NULL REFERENCES site (id) ON DELETE CASCADE,
      address text NOT NULL,
      last_generation int NOT NULL,
      PRIMARY KEY (site_id, address))`);
    await runner.query(`INSERT INTO mailbox_address
      SELECT site_id, name, 1 FROM site_object WHERE kind = 'mailbox'
      UNION SELECT site_id, name, 1 FROM former_limits WHERE kind = 'mailbox'`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE mailbox_address');
  }
}
