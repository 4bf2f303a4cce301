import type { MigrationInterface, QueryRunner } from 'typeorm';

const UP = [
  `CREATE TABLE sms_pair (
    id char(26) PRIMARY KEY,
    revision int NOT NULL,
    created_at timestamptz(3) NOT NULL DEFAULT now(),
    updated_at timestamptz(3) NOT NULL DEFAULT now(),
    tags text[] NOT NULL DEFAULT '{}',
    name text NOT NULL UNIQUE,
    spec jsonb NOT NULL)`,
];
const DOWN = [
  `DROP TABLE sms_pair`,
  `DELETE FROM configuration_object WHERE type = 'sms-pair'`,
  `DELETE FROM configuration_change WHERE subject_type = 'sms-pair'`,
  `DELETE FROM event WHERE subject_type = 'sms-pair'`,
];

/** Two gateways that stand in for each other. */
export class SmsPairs1798177970000 implements MigrationInterface {
  readonly name = 'SmsPairs1798177970000';

  async up(runner: QueryRunner): Promise<void> {
    for (const statement of UP) await runner.query(statement);
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const statement of DOWN) await runner.query(statement);
  }
}
