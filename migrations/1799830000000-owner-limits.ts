import type { MigrationInterface, QueryRunner } from 'typeorm';

const limitsIn = (spec: string): string =>
  `jsonb_strip_nulls(jsonb_build_object(
     'quotaMegabytes', ${spec} -> 'quotaMegabytes', 'recipientsPerHour', ${spec} -> 'recipientsPerHour'))`;

const UP = [
  `CREATE TABLE former_limits (
     site_id char(26) NOT NULL REFERENCES site (id) ON DELETE CASCADE,
     kind text NOT NULL,
     name text NOT NULL,
     limits jsonb NOT NULL,
     PRIMARY KEY (site_id, kind, name))`,
  // The site is missing if the object is deleted together with it.
  `CREATE FUNCTION keep_former_limits() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     INSERT INTO former_limits SELECT id, OLD.kind, OLD.name, ${limitsIn('OLD.spec')} FROM site WHERE id = OLD.site_id
     ON CONFLICT (site_id, kind, name) DO UPDATE SET limits = excluded.limits;
     RETURN NULL;
   END $$`,
  `CREATE TRIGGER keep_former_limits AFTER DELETE ON site_object
     FOR EACH ROW WHEN (OLD.kind IN ('database', 'mailbox')) EXECUTE FUNCTION keep_former_limits()`,
  `INSERT INTO former_limits
   SELECT DISTINCT ON (1, 2, 3) s.id, o.type, o.body ->> 'name', ${limitsIn(`o.body -> 'spec'`)}
   FROM configuration_object o JOIN site s ON s.id = o.body ->> 'site_id'
   WHERE o.type IN ('database', 'mailbox') ORDER BY 1, 2, 3, o.from_revision DESC`,
  // Each user had 100 connections. A site keeps them, up to half of what a database service accepts. Its revisions get
  // the limit too, so that the next change does not seem to set it and a rollback does not remove it.
  'ALTER TABLE site DISABLE TRIGGER note_touched_row',
  `WITH raised AS (
     UPDATE site SET limits = limits || jsonb_build_object('databaseConnections', least(100 * users.count, 500))
     FROM (SELECT site_id, count(*) FROM site_object WHERE kind = 'database-user' GROUP BY 1) users
     WHERE users.site_id = site.id AND users.count > 2 RETURNING site.id, site.limits -> 'databaseConnections' AS most)
   UPDATE configuration_object o SET body = body || jsonb_build_object(
     'limits', coalesce(body -> 'limits', '{}') || jsonb_build_object('databaseConnections', raised.most))
   FROM raised WHERE o.type = 'site' AND o.id = raised.id`,
  'ALTER TABLE site ENABLE TRIGGER note_touched_row',
  `ALTER TABLE change_control ADD kept_days int NOT NULL DEFAULT 90 CHECK (kept_days >= 1),
     ADD owner_changes_per_day int NOT NULL DEFAULT 1000 CHECK (owner_changes_per_day >= 1)`,
  'ALTER TABLE configuration_revision ADD stored_bytes bigint NOT NULL DEFAULT 0',
  `CREATE INDEX configuration_revision_by_user ON configuration_revision ((actor ->> 'userId'), created_at)`,
];
const DOWN = [
  'DROP INDEX configuration_revision_by_user',
  'ALTER TABLE configuration_revision DROP stored_bytes',
  'ALTER TABLE change_control DROP kept_days, DROP owner_changes_per_day',
  'ALTER TABLE site DISABLE TRIGGER note_touched_row',
  `UPDATE site SET limits = limits - '{databaseMegabytes,databaseConnections}'::text[]`,
  'ALTER TABLE site ENABLE TRIGGER note_touched_row',
  `UPDATE configuration_object SET body = body #- '{limits,databaseMegabytes}' #- '{limits,databaseConnections}'
   WHERE type = 'site'`,
  'DROP FUNCTION keep_former_limits CASCADE',
  'DROP TABLE former_limits',
];

/** Adds what keeps the owner of a site from raising its limits, and from pushing revisions out of the history. */
export class OwnerLimits1799830000000 implements MigrationInterface {
  readonly name = 'OwnerLimits1799830000000';

  async up(runner: QueryRunner): Promise<void> {
    for (const statement of UP) await runner.query(statement);
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const statement of DOWN) await runner.query(statement);
  }
}
