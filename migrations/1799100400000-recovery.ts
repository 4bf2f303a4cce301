import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The stores and services that a node has taken over from lost nodes, until their data is restored. */
export class Recovery1799100400000 implements MigrationInterface {
  readonly name = 'Recovery1799100400000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query('CREATE TABLE recovery (id char(26) PRIMARY KEY, record jsonb NOT NULL)');
    await runner.query(`CREATE TRIGGER announce_change AFTER INSERT OR UPDATE OR DELETE OR TRUNCATE ON recovery
      FOR EACH STATEMENT EXECUTE FUNCTION announce_change()`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE recovery');
  }
}
