import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * Earlier releases stored only lines. A note was a node's progress report, or a line about a restored or skipped object.
 * The owner of a site reads notes, so a line that speaks of the cluster gets none, and stays in the log.
 */
export const FIND_NOTES = String.raw`UPDATE operation_log SET note = found.note
  FROM (SELECT position, substring(line FROM '^(?:\S+: \d+ % |(?=Restore |Skip ))(.*)$') AS note FROM operation_log) found
  WHERE found.position = operation_log.position AND found.note <> 'the document is stored'
    AND found.note !~* '\m(nodes?|agents?|stores?|app servers?|cgroups?|uid|roles?|directorate)\M'
    AND NOT EXISTS (SELECT FROM machine WHERE strpos(found.note, machine.name) > 0)
    AND NOT EXISTS (SELECT FROM operation WHERE id = operation_id AND strpos(warning, found.note) > 0)`;

/** Records which lines of an operation's log are routine, and what the activity of a site shows of the others. */
export class OperationNotes1800095000000 implements MigrationInterface {
  readonly name = 'OperationNotes1800095000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE operation_log ADD note text, ADD is_routine boolean NOT NULL DEFAULT false');
    await runner.query('ALTER TABLE operation_step ADD is_routine boolean NOT NULL DEFAULT false');
    await runner.query(FIND_NOTES);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE operation_step DROP is_routine');
    await runner.query('ALTER TABLE operation_log DROP note, DROP is_routine');
  }
}
