import type { MigrationInterface, QueryRunner } from 'typeorm';

const DOWN = [
  `DROP TABLE redundancy_group`,
  // An earlier release would take objects that it does not know for deleted ones.
  `DELETE FROM configuration_object WHERE type = 'redundancy-group'`,
  `DELETE FROM configuration_change WHERE subject_type = 'redundancy-group'`,
  `DELETE FROM event WHERE subject_type = 'redundancy-group'`,
];

/** Servers whose addresses and services a standby takes over. */
export class RedundancyGroups1798164221000 implements MigrationInterface {
  readonly name = 'RedundancyGroups1798164221000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`CREATE TABLE redundancy_group (
      id char(26) PRIMARY KEY,
      revision int NOT NULL,
      created_at timestamptz(3) NOT NULL DEFAULT now(),
      updated_at timestamptz(3) NOT NULL DEFAULT now(),
      tags text[] NOT NULL DEFAULT '{}',
      name text NOT NULL UNIQUE,
      spec jsonb NOT NULL)`);
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const statement of DOWN) await runner.query(statement);
  }
}
