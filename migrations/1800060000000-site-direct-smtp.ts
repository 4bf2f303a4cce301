import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * Whether an operator lets a site connect to port 25 of other servers. In a cluster with neither a relay nor a mail
 * service, that can be how the existing sites send mail, so they keep it unless their limit forbids all mail.
 */
export class SiteDirectSmtp1800060000000 implements MigrationInterface {
  readonly name = 'SiteDirectSmtp1800060000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE site ADD allows_direct_smtp boolean NOT NULL DEFAULT false');
    await runner.query(`UPDATE site SET allows_direct_smtp = true WHERE limits ->> 'mailsPerHour' IS DISTINCT FROM '0'
      AND NOT EXISTS (SELECT FROM mail_relay) AND NOT EXISTS (SELECT FROM mail_service)`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE site DROP allows_direct_smtp');
  }
}
