import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Which nodes have been allowed to run the mail service. Until now, these were the candidates of its writer role. */
export class MailPlacement1799100700000 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`CREATE TABLE mail_placement (
      is_only boolean PRIMARY KEY DEFAULT true CHECK (is_only),
      record jsonb NOT NULL)`);
    await runner.query(`INSERT INTO mail_placement (record)
      SELECT jsonb_build_object(
        'singleId', null, 'candidateIds', jsonb_agg(machine.id), 'dismissed', '[]'::jsonb,
        'needsArbiter', true, 'keepsRole', count(*) = 1)
      FROM machine CROSS JOIN LATERAL (
        SELECT document FROM machine_state WHERE machine_id = machine.id ORDER BY revision DESC LIMIT 1) newest
      WHERE document @> '{"sections": {"writerRoles": {"roles": [{"kind": "mail"}]}}}'
      HAVING count(*) > 0`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE mail_placement');
  }
}
