import { quoteName } from '../../server/sql.js';
import { Dice } from './dice.js';
import { generateEveryType, generateTable } from './generate-tables.js';

const COLLATIONS = ['utf8mb4_general_ci', 'utf8mb4_uca1400_as_cs', 'latin1_german2_ci', 'utf8mb3_bin'];
const MODES = ['', 'TRADITIONAL', 'ANSI', 'NO_BACKSLASH_ESCAPES', 'ANSI_QUOTES,EMPTY_STRING_IS_NULL'];
const LENIENT = `SET sql_mode = 'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES', NAMES utf8mb4`;
const SEQUENCE_OPTIONS = ['', 'NOCACHE', 'INCREMENT -3', 'MAXVALUE 5 CYCLE', 'MAXVALUE 500'];
const SCHEDULES = [`AT '2037-01-01 12:00'`, `EVERY '1:30' HOUR_MINUTE STARTS '2020-01-01' ENDS '2037-01-01'`];
const LITERALS = ["'größe 😀'", "'it''s'", "'\nUSE other;\r\n-- Dump completed\n'", "'DEFINER=a@b VIEW v'"];
/** mariadb-dump loses these comments, or hangs. */
const COMMENTS = [
  "/* it's ;; */",
  "-- it's */ ;;\n",
  '# "\n',
  '/*\nDELIMITER x\n*/',
  '\n-- Final view structure for view `v`\n',
];

export interface SchemaOptions {
  readonly seed: number;
  /** These must exist. They get objects that refer to each other. */
  readonly databases: readonly string[];
  readonly hasComments: boolean;
}

/** Generates the statements with which a site's user fills its databases. All of it has to survive a dump exactly. */
export function generateSchema({ seed, databases, hasComments }: SchemaOptions): string[] {
  const dice = new Dice(seed);
  const names = databases.map(quoteName);
  const sequences = names.map((database) => `${database}.${dice.name()}`);
  const statements = [LENIENT, ...sequences.map((name) => `CREATE SEQUENCE ${name} ${dice.pick(SEQUENCE_OPTIONS)}`)];
  const tables = names.flatMap((database) =>
    dice.several(4, () => {
      const table = generateTable(dice, sequences);
      const defaults = `COLLATE ${dice.pick(COLLATIONS)} COMMENT '${dice.maybe("it''s */ größer")}'`;
      statements.push(`USE ${database}`, `ALTER DATABASE ${defaults}`, ...table.statements);
      return { ...table, database, path: `${database}.${table.name}` };
    }),
  );
  statements.push(`USE ${dice.pick(names)}`, 'ALTER DATABASE COLLATE utf8mb4_general_ci', ...generateEveryType(dice));
  const linked = tables.filter(({ allowsForeignKeys }) => allowsForeignKeys).map(({ path }) => path);
  for (const [index, path] of linked.entries()) {
    const parent = `${linked.at(index - 1)} (id) ${dice.maybe('ON DELETE CASCADE')}`;
    statements.push(`ALTER TABLE ${path} ADD CONSTRAINT link${index} FOREIGN KEY (parent) REFERENCES ${parent}`);
  }
  const sources = tables.map(({ path }) => path);
  for (const { database, name } of tables) {
    const [view, callable] = [`${database}.${dice.name()}`, `${database}.${dice.name()}`];
    statements.push(
      `USE ${database}`,
      `CREATE FUNCTION ${callable}(a int) RETURNS int DETERMINISTIC RETURN a + 1`,
      `CREATE ${dice.maybe('ALGORITHM=TEMPTABLE')} ${dice.maybe('SQL SECURITY INVOKER')} VIEW ${view} AS
         SELECT id, ${callable}(n) AS n, ${dice.pick(LITERALS)} AS ${dice.name()} FROM ${dice.pick(sources)}`,
      ...generatePrograms(dice, name, dice.pick(sources), hasComments),
      LENIENT,
      `ALTER DATABASE COLLATE ${dice.pick(COLLATIONS)}`,
    );
    sources.push(view);
  }
  return statements;
}

function generatePrograms(dice: Dice, table: string, source: string, hasComments: boolean): string[] {
  const mode = dice.pick(MODES);
  const generateBody = (): string => {
    const literal = dice.pick([...LITERALS, mode === 'NO_BACKSLASH_ESCAPES' ? String.raw`'\'` : String.raw`'\''`]);
    return `BEGIN ${hasComments ? dice.pick(COMMENTS) : ''} SET @a = ${literal}; SELECT count(*) INTO @b FROM ${source}; END`;
  };
  const [trigger, bundle] = [dice.name(), dice.name()];
  const timing = `${dice.pick(['BEFORE', 'AFTER'])} ${dice.pick(['INSERT', 'UPDATE', 'DELETE'])} ON ${table} FOR EACH ROW`;
  const groups = [
    [
      `CREATE ${dice.maybe('OR REPLACE')} TRIGGER ${trigger} ${timing} ${generateBody()}`,
      `CREATE TRIGGER ${dice.maybe('IF NOT EXISTS')} ${dice.name()} ${timing} ${dice.pick(['FOLLOWS', 'PRECEDES'])} ${trigger} ${generateBody()}`,
    ],
    [
      `CREATE PROCEDURE ${dice.name()}(INOUT a text) ${dice.maybe('SQL SECURITY INVOKER')} COMMENT 'ß''' ${generateBody()}`,
    ],
    [
      `CREATE AGGREGATE FUNCTION ${dice.name()}(a int) RETURNS text BEGIN
         DECLARE CONTINUE HANDLER FOR NOT FOUND RETURN 'done'; LOOP FETCH GROUP NEXT ROW; END LOOP; END`,
    ],
    [
      `CREATE EVENT ${dice.name()} ON SCHEDULE ${dice.pick(SCHEDULES)} ${dice.maybe('ON COMPLETION PRESERVE')}
         ${dice.pick(['ENABLE', 'DISABLE', 'DISABLE ON SLAVE'])} DO ${generateBody()}`,
    ],
    [
      `SET sql_mode = 'ORACLE'`,
      `CREATE PACKAGE ${bundle} AS FUNCTION one RETURN int; END`,
      `CREATE PACKAGE BODY ${bundle} AS FUNCTION one RETURN int AS BEGIN RETURN 1; END; END`,
    ],
  ];
  const session = `time_zone = '${dice.pick(['SYSTEM', '+05:30'])}', collation_connection = ${dice.pick(['utf8mb4_bin', 'utf8mb4_general_ci'])}`;
  return [`SET sql_mode = '${mode}', ${session}`, ...groups.filter(() => dice.below(2) === 0).flat()];
}
