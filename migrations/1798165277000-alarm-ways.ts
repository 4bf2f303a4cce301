import type { MigrationInterface, QueryRunner } from 'typeorm';

const UP = [
  `CREATE TABLE alarm_told (
    alarm_id char(26) PRIMARY KEY REFERENCES alarm ON DELETE CASCADE,
    severity text NOT NULL,
    first_at timestamptz NOT NULL DEFAULT now(),
    last_at timestamptz NOT NULL DEFAULT now(),
    is_escalated boolean NOT NULL DEFAULT false,
    is_over boolean NOT NULL)`,
  // All but those whose event was still to be told.
  `INSERT INTO alarm_told (alarm_id, severity, is_over)
    SELECT id, severity, cleared_at IS NOT NULL FROM alarm WHERE NOT EXISTS (
      SELECT FROM event WHERE position > (SELECT position FROM alarm_notification) AND type = 'alarm-raised'
        AND event.subject_id = alarm.subject_id AND at BETWEEN alarm.created_at AND coalesce(cleared_at, 'infinity'))`,
  `ALTER TABLE alarm_notification DROP position, ADD provider jsonb, ADD snmp jsonb, ADD repeat_minutes int,
    ADD escalation jsonb, ADD muted_until timestamptz(3)`,
  'ALTER TABLE alarm_mail RENAME TO alarm_notice',
  `ALTER TABLE alarm_notice ADD position bigserial, ADD way text NOT NULL DEFAULT 'mail', ADD trap jsonb, ADD fault text,
    ADD created_at timestamptz NOT NULL DEFAULT now()`,
];

const DOWN = [
  "DELETE FROM alarm_notice WHERE way <> 'mail'",
  'ALTER TABLE alarm_notice DROP position, DROP way, DROP trap, DROP fault, DROP created_at',
  'ALTER TABLE alarm_notice RENAME TO alarm_mail',
  `ALTER TABLE alarm_notification ADD position bigint NOT NULL DEFAULT 0, DROP provider, DROP snmp, DROP repeat_minutes,
    DROP escalation, DROP muted_until`,
  'UPDATE alarm_notification SET position = (SELECT coalesce(max(position), 0) FROM event)',
  'DROP TABLE alarm_told',
];

/** More ways to tell of alarms, and what was told of each. */
export class AlarmWays1798165277000 implements MigrationInterface {
  readonly name = 'AlarmWays1798165277000';

  async up(runner: QueryRunner): Promise<void> {
    for (const statement of UP) await runner.query(statement);
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const statement of DOWN) await runner.query(statement);
  }
}
