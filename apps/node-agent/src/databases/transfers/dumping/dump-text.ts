import {
  AT_PRESENT,
  BEFORE_ALL_EVENTS,
  type DatabaseDefaults,
  type StoredProgram,
} from '../../checkpoints/stored-programs.js';
import { quoteName } from '../../server/sql.js';

export const OWN_FIRST_LINE = '-- Directorate dump';
/** mariadb-dump ends with the same line. */
export const LAST_LINE = '-- Dump completed';
/** Begins a comment that says what the dump lacks. A restore repeats it. */
export const NOTE_PREFIX = '-- Note: ';

/** The characters that a string in a dump has with a backslash. Each row then stays on one line. */
export const ESCAPES: Readonly<Record<string, string>> = {
  '\0': '0',
  '\n': 'n',
  '\r': 'r',
  '\x1A': 'Z',
  "'": "'",
  '\\': '\\',
};

export const quoteText = (text: string): string =>
  `'${text.replaceAll(/[\p{Cc}'\\]/gu, (character) => (character in ESCAPES ? `\\${ESCAPES[character]}` : character))}'`;

/** Under these settings, the server accepts every row that it has accepted before, and stores it unchanged. */
const SETTINGS = {
  sql_mode: "'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES'",
  time_zone: "'+00:00'",
  unique_checks: '0',
  foreign_key_checks: '0',
  check_constraint_checks: '0',
};

const renderSettings = (assign: (name: string, value: string) => string): string =>
  `SET ${Object.entries(SETTINGS)
    .map(([name, value]) => assign(name, value))
    .join(', ')};`;

/** A name can contain a line break, which would end the comment. */
export const renderComment = (text: string): string => `\n-- ${text.replaceAll(/\p{Cc}/gu, ' ')}\n`;

/** The second line keeps the client from running shell commands that a site has put into a definition. */
export const renderStart = (database: string, { collation, comment }: DatabaseDefaults): string =>
  `${OWN_FIRST_LINE}
/*M!999999\\- enable the sandbox mode */
-- Database: ${quoteName(database)}
SET NAMES utf8mb4;
${renderSettings((name) => `@former_${name} = @@${name}`)}
${renderSettings((name, value) => `${name} = ${value}`)}
ALTER DATABASE COLLATE ${collation} /*M!100500 COMMENT ${quoteText(comment)} */;
`;

export const renderEnd = (notes: readonly string[]): string =>
  `
${renderSettings((name) => `${name} = @former_${name}`)}

${notes.map((note) => `${NOTE_PREFIX}${note}\n`).join('')}${LAST_LINE}
`;

/**
 * Renders a view, trigger, routine or event. mariadb-dump loops forever on an event that contains `;;`, and wraps triggers and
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
    ...(kind === 'EVENT' ? [`${BEFORE_ALL_EVENTS};`] : []),
    'DELIMITER ;;',
    // The statement can end in a comment.
    `${statement}\n;;`,
    'DELIMITER ;',
    ...(kind === 'EVENT' ? [`${AT_PRESENT};`] : []),
    '/*!50003 SET sql_mode = @saved_sql_mode, time_zone = @saved_time_zone, character_set_client = @saved_cs_client */;',
    ...(hasOtherCollation ? [`ALTER DATABASE COLLATE ${collation};`] : []),
    '/*!50003 SET collation_connection = @saved_col_connection */;',
    '',
  ].join('\n');
}
