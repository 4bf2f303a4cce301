import type { Dice } from './dice.js';

const TEXTS = [
  "''",
  "' '",
  "'NULL'",
  "'größe 表 я 😀'",
  String.raw`'a\\\'b"\0\r\n\Z'`,
  "';\nUSE x;\n-- /*'",
  "'DEFINER=a@b'",
];
const BYTES = ["''", '0x00', '0xFF5C27', '0x0D0A1A'];
const TIMES = ["'0000-00-00'", "'2024-03-31 02:30:00.123456'", "'1971-01-01'"];
const CHARACTER_SETS =
  `armscii8 ascii big5 binary cp1250 cp1251 cp1256 cp1257 cp850 cp852 cp866 cp932 dec8 eucjpms euckr
  gb2312 gbk geostd8 greek hebrew hp8 keybcs2 koi8r koi8u latin1 latin2 latin5 latin7 macce macroman sjis swe7 tis620 ucs2
  ujis utf16 utf16le utf32 utf8mb3 utf8mb4`.split(/\s+/);
const TYPES: readonly (readonly [types: string[], values: string[]])[] = [
  [
    ['tinyint', 'smallint(4) zerofill', 'mediumint', 'bigint', 'bigint unsigned'],
    ['0', '-1', '18446744073709551615'],
  ],
  [
    ['decimal(65,30)', 'double', 'double(12,3)'],
    ['0.1e0 + 0.2e0', '-1.7976931348623157e308', '5e-324', '1 / 3'],
  ],
  [
    ['float', 'float(12,2)'],
    ['0', '-0.1', '12345.6', '1e-30'],
  ],
  [
    ['bit(1)', 'bit(13)', 'bit(64)'],
    ['0', '39', '92', '~0'],
  ],
  [
    ['date', 'datetime', 'datetime(6)', 'timestamp(3) NULL ON UPDATE now(3)'],
    [...TIMES, "'2020-00-00'"],
  ],
  [
    ['time(2)', 'year'],
    ['0', "'-838:59:59'", '2155'],
  ],
  [['binary(5)', 'varbinary(9)', 'blob', 'longblob COMPRESSED'], BYTES],
  [
    ["enum('2','1','it''s','ß')", "set('2','1','it''s','ß')"],
    ["'ß'", '1', '3', "'invalid'"],
  ],
  [['json'], [String.raw`'{"a": "\\"😀"}'`, "'[]'"]],
  [['uuid'], ["'123e4567-e89b-12d3-a456-426614174000'"]],
  [
    ['inet6', 'inet4'],
    ["'2001:db8::1'", "'192.0.2.1'"],
  ],
  [
    ['point', 'geometry'],
    ['point(1.5, -2)', "ST_GeomFromText('POINT(39 92)', 4326)"],
  ],
];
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
  [', long_key blob, UNIQUE (long_key), KEY (n DESC) IGNORED', `COMMENT 'it''s; ENGINE=MyISAM'`],
] as const;

/** Each table has the columns `id` and `n`. */
export interface GeneratedTable {
  readonly name: string;
  readonly allowsForeignKeys: boolean;
  readonly statements: string[];
}

function generateColumn(dice: Dice, isPartitioned: boolean): { name: string; type: string; values: string[] } {
  const textType = `${dice.pick(['char(30)', 'varchar(30)', 'text'])} ${dice.pick(['', `CHARSET ${dice.pick(CHARACTER_SETS)}`])}`;
  const allowed = TYPES.filter(([types]) => !isPartitioned || !types.includes('point'));
  const [types, values] = dice.below(3) === 0 ? [[textType], TEXTS] : dice.pick(allowed);
  return { name: dice.name(), type: dice.pick(types) + dice.maybe(dice.maybe(' INVISIBLE')), values };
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
    `INSERT INTO ${name} (id, n, ${columns.map((column) => column.name).join()}) VALUES ${rows.join()}`,
    `UPDATE ${name} SET n = 1 WHERE id < 2`,
    `DELETE FROM ${name} WHERE id = 3`,
  ];
  return { name, allowsForeignKeys: definition + options === '', statements };
}
