import { CHARACTER_SETS, OTHER_TYPES, SHAPES, textsIn, type TypeGroup } from './column-types.js';
import type { Dice } from './dice.js';

/** A further part of the definition, and the options of the table. Only the first kind gets foreign keys. */
const KINDS = [
  ['', ''],
  ['', 'WITH SYSTEM VERSIONING'],
  ['', 'WITH SYSTEM VERSIONING PARTITION BY SYSTEM_TIME (PARTITION past HISTORY, PARTITION present CURRENT)'],
  [
    ', s timestamp(6) AS ROW START, e timestamp(6) AS ROW END INVISIBLE, PERIOD FOR SYSTEM_TIME (s, e)',
    'WITH SYSTEM VERSIONING',
  ],
  [
    `, s date DEFAULT '2020-01-01', e date DEFAULT '2021-01-01', PERIOD FOR p (s, e), UNIQUE (id, p WITHOUT OVERLAPS)`,
    '',
  ],
  ['', 'PARTITION BY HASH (id) PARTITIONS 2'],
  ['', 'PARTITION BY RANGE (id) (PARTITION low VALUES LESS THAN (2), PARTITION high VALUES LESS THAN MAXVALUE)'],
  [`, words text CHARSET utf8mb4 DEFAULT 'some words', FULLTEXT (words)`, 'ROW_FORMAT=COMPRESSED'],
  [', long_key blob, UNIQUE (long_key), KEY (n DESC) IGNORED', `COMMENT 'it''s 😀; ENGINE=MyISAM'`],
] as const;

/** Each table has the columns `id` and `n`. */
export interface GeneratedTable {
  readonly name: string;
  readonly allowsForeignKeys: boolean;
  readonly statements: string[];
}

interface GeneratedColumn {
  readonly name: string;
  readonly type: string;
  readonly values: readonly string[];
}

/** The server refuses a default that it would have to cut, so each is used only where it fits. */
const DEFAULTS: readonly (readonly [type: RegExp, values: readonly string[]])[] = [
  [/^float( unsigned|$)/, ['1234567', '52.520008', '1.17549435e-38']],
  [/^float\(12/, ['1234567.89']],
  [/^double$/, ['0.30000000000000004', '5e-324']],
  [/^year/, ['1901', '2155']],
  [/^(var)?binary|blob/, ["x'FF0027'", "'😀'"]],
  [/^(enum|set).*yes.*utf/, ["'👎 no'", "'?'"]],
  [/^enum.*cp932/, ["x'8790'"]],
  [/^enum.*FF.*binary/, ["x'00FE'"]],
  [/(char\(|text).*cp932/, ["x'8790'"]],
  [/(char\(|text).*utf(8mb4|16|32)/, ["'😀'", String.raw`'it''s 😀?\n\\'`]],
];

function declareColumn(dice: Dice, type: string, values: readonly string[], hasDefault: boolean): GeneratedColumn {
  const [, defaults] = DEFAULTS.find(([pattern]) => hasDefault && pattern.test(type)) ?? [];
  const more = defaults === undefined ? '' : ` ${dice.maybe('NOT NULL')} DEFAULT ${dice.pick(defaults)}`;
  return { name: dice.name(), type: type + more + dice.maybe(" COMMENT '😀 DEFAULT ''?'''"), values };
}

function generateColumn(dice: Dice, isPartitioned: boolean): GeneratedColumn {
  const allowed = isPartitioned ? OTHER_TYPES : [...OTHER_TYPES, dice.pick(SHAPES)];
  const [types, values] = dice.below(3) === 0 ? textsIn(dice.pick(CHARACTER_SETS)) : dice.pick(allowed);
  const column = declareColumn(dice, dice.pick(types), values, dice.below(2) === 0);
  return { ...column, type: column.type + dice.maybe(dice.maybe(' INVISIBLE')) };
}

/** Generates tables that have every type and every character set between them, each with all its values. */
export function generateEveryType(dice: Dice): string[] {
  const texts = CHARACTER_SETS.map((name) => textsIn(name, [dice.pick(['char(30)', 'varchar(30)', 'text'])]));
  const tables: (readonly TypeGroup[])[] = [...OTHER_TYPES.map((group) => [group]), SHAPES, texts];
  return tables.flatMap((groups) => {
    const columns = groups.flatMap(([types, values]) => types.map((type) => declareColumn(dice, type, values, true)));
    const count = 1 + Math.max(...columns.map(({ values }) => values.length));
    const rows = Array.from({ length: count }, (_, index) => columns.map(({ values }) => values[index] ?? 'NULL'));
    const [name, options] = [dice.name(), dice.maybe('WITH SYSTEM VERSIONING')];
    return [
      `CREATE TABLE ${name} (${columns.map((column) => `${column.name} ${column.type}`).join()}) ${options}`,
      `INSERT IGNORE INTO ${name} VALUES ${rows.map((row) => `(${row.join()})`).join()}`,
    ];
  });
}

export function generateTable(dice: Dice, sequences: readonly string[]): GeneratedTable {
  const name = dice.name();
  const [definition, options] = dice.below(3) === 0 ? KINDS[0] : dice.pick(KINDS);
  const columns = dice.several(8, () => generateColumn(dice, options.includes('PARTITION')));
  const rows = dice.several(
    5,
    (id) => `(${id}, 0, ${columns.map(({ values }) => dice.pick([...values, 'NULL'])).join()})`,
  );
  const extras = [
    `, twice int AS (n * 2) ${dice.pick(['VIRTUAL', 'STORED', 'STORED INVISIBLE'])}`,
    `, serial_number bigint DEFAULT nextval(${dice.pick(sequences)})`,
    ', CHECK (n >= 0)',
  ].map((extra) => dice.maybe(extra));
  const statements = [
    `CREATE TABLE ${name} (id int AUTO_INCREMENT PRIMARY KEY, n int, parent int DEFAULT 0,
       ${columns.map((column) => `${column.name} ${column.type}`).join()} ${extras.join('')} ${definition}) ${options}`,
    `INSERT IGNORE INTO ${name} (id, n, ${columns.map((column) => column.name).join()}) VALUES ${rows.join()}`,
    `UPDATE ${name} SET n = 1 WHERE id < 2`,
    `DELETE FROM ${name} WHERE id = 3`,
  ];
  return { name, allowsForeignKeys: definition + options === '', statements };
}
