import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Links the revisions of an action that ran in stages to its last revision. */
export class RevisionStages1800110000000 implements MigrationInterface {
  readonly name = 'RevisionStages1800110000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE configuration_revision ADD continued_by int');
    await runner.query(`CREATE INDEX configuration_revision_stages ON configuration_revision (continued_by)
      WHERE continued_by IS NOT NULL`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE configuration_revision DROP continued_by');
  }
}
