import type { DatabaseDefaults, StoredProgram } from '../../checkpoints/stored-programs.js';
import { quoteName } from '../../server/sql.js';

export const OWN_FIRST_LINE = '-- Directorate dump';
/** mariadb-dump ends with the same line. */
export const LAST_LINE = '-- Dump completed';
/** Begins a comment that says what the dump lacks. A restore repeats it. */
export const NOTE_PREFIX = '-- Note: ';

const quoteText = (text: string): string => `'${text.replaceAll('\\', '\\\\').replaceAll("'", "''")}'`;

/** mariadb-dump writes the defaults of a database only together with statements that create it under the same name. */
export const renderStart = (database: string, { collation, comment }: DatabaseDefaults): string =>
  `${OWN_FIRST_LINE}
-- Database: ${quoteName(database)}
SET NAMES utf8mb4;
ALTER DATABASE COLLATE ${collation} /*M!100500 COMMENT ${quoteText(comment)} */;
`;

export const renderEnd = (notes: readonly string[]): string =>
  `\n${notes.map((note) => `${NOTE_PREFIX}${note}\n`).join('')}${LAST_LINE}\n`;

/**
 * Renders a trigger, routine or event. mariadb-dump loops forever on an event that contains `;;`, and wraps triggers and
 * events in a comment, which their own comments then break. The settings around the statement are in its format.
 */
export function renderProgram(program: StoredProgram, { collation }: DatabaseDefaults): string {
  const { kind, name, statement, databaseCollation } = program;
  const hasOtherCollation = databaseCollation !== null && databaseCollation !== collation;
  return [
    '',
    '/*!50003 SET @saved_cs_client = @@character_set_client, @saved_col_connection = @@collation_connection */;',
    '/*!50003 SET @saved_sql_mode = @@sql_mode, @saved_time_zone = @@time_zone */;',
    ...(hasOtherCollation ? [`ALTER DATABASE COLLATE ${databaseCollation};`] : []),
    `/*!50003 SET character_set_client = utf8mb4, collation_connection = ${program.connectionCollation} */;`,
    `/*!50003 SET sql_mode = ${quoteText(program.sqlMode)}, time_zone = ${quoteText(program.timeZone)} */;`,
    `DROP ${kind} IF EXISTS ${quoteName(name)};`,
    'DELIMITER ;;',
    // The statement can end in a comment.
    `${statement}\n;;`,
    'DELIMITER ;',
    '/*!50003 SET sql_mode = @saved_sql_mode, time_zone = @saved_time_zone, character_set_client = @saved_cs_client */;',
    ...(hasOtherCollation ? [`ALTER DATABASE COLLATE ${collation};`] : []),
    '/*!50003 SET collation_connection = @saved_col_connection */;',
    '',
  ].join('\n');
}

/** mariadb-dump has written the settings of the session within this many bytes. */
const SETTINGS_BYTES = 2000;

/**
 * Corrects the settings with which the output of mariadb-dump begins. Under its own, an impossible date is loaded as
 * zero, and one duplicate in an INSERT IGNORE leaves the whole table empty.
 */
export async function* correctSettings(
  chunks: AsyncIterable<Buffer>,
  mayHaveDuplicates: boolean,
): AsyncGenerator<Buffer> {
  const correct = (text: string): Buffer => {
    const lenient = text.replace("SQL_MODE='NO_AUTO_VALUE_ON_ZERO", '$&,ALLOW_INVALID_DATES');
    return Buffer.from(mayHaveDuplicates ? lenient.replace('UNIQUE_CHECKS=0', 'UNIQUE_CHECKS=1') : lenient, 'latin1');
  };
  let start = '';
  for await (const chunk of chunks) {
    if (start.length >= SETTINGS_BYTES) {
      yield chunk;
    } else {
      start += chunk.toString('latin1');
      if (start.length >= SETTINGS_BYTES) yield correct(start);
    }
  }
  if (start.length < SETTINGS_BYTES) yield correct(start);
}

/** Only the end of the whole dump may have this line, or a dump that was cut there would count as complete. */
export async function* dropLastLine(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const line = Buffer.from(`${LAST_LINE}\n`);
  let held: Buffer = Buffer.alloc(0);
  for await (const chunk of chunks) {
    if (chunk.length >= line.length) yield held;
    held = chunk.length >= line.length ? chunk : Buffer.concat([held, chunk]);
  }
  yield held.subarray(-line.length).equals(line) ? held.subarray(0, -line.length) : held;
}
