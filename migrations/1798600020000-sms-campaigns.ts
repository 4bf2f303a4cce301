import type { MigrationInterface, QueryRunner } from 'typeorm';

const NAMED = `id char(26) PRIMARY KEY,
  revision int NOT NULL,
  created_at timestamptz(3) NOT NULL DEFAULT now(),
  updated_at timestamptz(3) NOT NULL DEFAULT now(),
  tags text[] NOT NULL DEFAULT '{}',
  name text NOT NULL UNIQUE,
  spec jsonb NOT NULL`;
const TYPES = `('sms-group', 'sms-monitor')`;

const UP = [
  `CREATE TABLE sms_group (${NAMED})`,
  `CREATE TABLE sms_monitor (${NAMED})`,
  // A restore keeps the schema sms, so the rest may exist already.
  `CREATE TABLE IF NOT EXISTS sms.monitor_notice (monitor_id text PRIMARY KEY, is_down boolean NOT NULL, at timestamptz NOT NULL)`,
  `CREATE TABLE IF NOT EXISTS sms.campaign (
    id text COLLATE "C" PRIMARY KEY,
    created_by text NOT NULL,
    send_at timestamptz NOT NULL,
    body text NOT NULL)`,
  `ALTER TABLE sms.message ADD COLUMN IF NOT EXISTS campaign_id text COLLATE "C"`,
  `CREATE INDEX IF NOT EXISTS message_campaign ON sms.message (campaign_id, state) WHERE campaign_id IS NOT NULL`,
];
const DOWN = [
  `ALTER TABLE sms.message DROP COLUMN campaign_id`,
  `DROP TABLE sms.campaign, sms.monitor_notice, sms_monitor, sms_group`,
  `DELETE FROM configuration_object WHERE type IN ${TYPES}`,
  `DELETE FROM configuration_change WHERE subject_type IN ${TYPES}`,
  `DELETE FROM event WHERE subject_type IN ${TYPES}`,
];

/** Campaigns, contact groups, and monitors that notify a group. */
export class SmsCampaigns1798600020000 implements MigrationInterface {
  readonly name = 'SmsCampaigns1798600020000';

  async up(runner: QueryRunner): Promise<void> {
    for (const statement of UP) await runner.query(statement);
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const statement of DOWN) await runner.query(statement);
  }
}
