/** Declarations of columns, with the values that are hardest to keep. A column that cannot hold a value cuts it. */
export type TypeGroup = readonly [types: readonly string[], values: readonly string[]];

const ALL_BYTES = Buffer.from(Array.from({ length: 256 }, (_, byte) => 255 - byte)).toString('hex');
const TEXTS = [
  "''",
  "' '",
  "'NULL'",
  "'größe 表 я 😀'",
  "'what?'",
  String.raw`'a\\\'b"\0\r\n\Z'`,
  "';\nUSE x;\n-- /*'",
  "'DEFINER=a@b'",
  // Characters that Unicode lacks or has two codes for, half of a surrogate pair, and the last code point.
  ...['8790', 'FA4A', '815F', 'A2CE', 'F9D6', '81FF7F', 'EDA080', 'F48FBFBF', 'D800', ALL_BYTES.slice(0, 60)].map(
    (hex) => `x'${hex}'`,
  ),
];
const BYTES = ["''", "x'00'", "x'FF5C27'", "x'0D0A1A'", "x'20'", "'😀'", `x'${ALL_BYTES}'`];
const LONG_VALUES = [`repeat(x'${ALL_BYTES}', 300)`, String.raw`repeat('😀''\\\n', 20000)`];
const TIMES = [
  "'0000-00-00'",
  "'2020-00-00'",
  "'2020-02-31'",
  "'0001-01-01'",
  "'1970-01-01 00:00:01.000001'",
  "'2024-03-31 02:30:00.123456'",
  "'9999-12-31 23:59:59.999999'",
  // These also mark the current rows of a versioned table.
  "'2038-01-19 03:14:07.999999'",
  "'2106-02-07 06:28:15.999999'",
];
const FRACTIONS = [
  '0',
  '-0.1',
  '1234567',
  '16777215',
  '52.520008',
  '0.1e0 + 0.2e0',
  '1 / 3',
  '9007199254740993',
  '1.2345678e-14',
  '1e-45',
  '-1e-60',
  '1.17549435e-38',
  '3.4028234e38',
  '5e-324',
  '-1.7976931348623157e308',
  `-${'9'.repeat(35)}.${'9'.repeat(30)}`,
];
const CHOICES = String.raw`'2','1','it''s','ß','👍 yes','👎 no','?','a\\b','c\nd'`;
const CHOICE_VALUES = ["'invalid'", '1', '2', '3', '4', '5', '6', '7', '8', '9', '16', '32', '511'];
const POINTS = '0.1 -1.7976931348623157e308, 39 92, 5e-324 0';
const RING = `((0 0, ${POINTS}, 0 0))`;
const shape = (text: string): string[] => [`ST_GeomFromText('${text}')`, `ST_GeomFromText('${text}', 4326)`];

export const CHARACTER_SETS =
  `armscii8 ascii big5 binary cp1250 cp1251 cp1256 cp1257 cp850 cp852 cp866 cp932 dec8 eucjpms euckr
  gb2312 gbk geostd8 greek hebrew hp8 keybcs2 koi8r koi8u latin1 latin2 latin5 latin7 macce macroman sjis swe7 tis620 ucs2
  ujis utf16 utf16le utf32 utf8mb3 utf8mb4`.split(/\s+/);

export const textsIn = (characterSet: string, types = ['char(30)', 'varchar(30)', 'text']): TypeGroup => [
  types.map((type) => `${type} CHARSET ${characterSet}`),
  TEXTS,
];

/** A partitioned table cannot have these. */
export const SHAPES: readonly TypeGroup[] = [
  [['point', 'geometry'], shape('POINT(0.30000000000000004 92)')],
  [['linestring'], shape(`LINESTRING(${POINTS})`)],
  [['polygon'], shape(`POLYGON${RING}`)],
  [['multipoint'], shape(`MULTIPOINT(${POINTS})`)],
  [['multilinestring'], shape(`MULTILINESTRING${RING}`)],
  [['multipolygon'], shape(`MULTIPOLYGON(${RING})`)],
  [['geometrycollection'], [...shape('GEOMETRYCOLLECTION(POINT(1 2))'), ...shape('GEOMETRYCOLLECTION EMPTY')]],
];

export const OTHER_TYPES: readonly TypeGroup[] = [
  [
    ['tinyint', 'smallint(4) zerofill', 'mediumint', 'int', 'bigint', 'bigint unsigned'],
    ['0', '-1', '-9223372036854775808', '9007199254740993', '18446744073709551615'],
  ],
  [['decimal(65,30)', 'decimal(5,2) zerofill', 'double', 'double(12,3)', 'double(255,30)'], FRACTIONS],
  [['float', 'float unsigned zerofill', 'float(12,2)', 'float(10,6)'], FRACTIONS],
  [
    ['bit(1)', 'bit(13)', 'bit(64)'],
    ['0', '39', '92', '18446744073709551615'],
  ],
  [['date', 'datetime', 'datetime(6)', 'timestamp(6) NULL', 'timestamp(3) NULL ON UPDATE now(3)'], TIMES],
  [
    ['time', 'time(6)', 'year', 'year(2)'],
    ['0', "'0000'", "'-838:59:59.999999'", "'-00:00:00.000001'", '1901', '2000', '2155'],
  ],
  [['binary(5)', 'varbinary(9)', 'tinyblob'], BYTES],
  [
    ['blob', 'mediumblob', 'longblob', 'longblob COMPRESSED'],
    [...BYTES, ...LONG_VALUES],
  ],
  textsIn('utf8mb4', ['char(30)', 'varchar(30)', 'varchar(30) COMPRESSED', 'tinytext']),
  [
    ['text', 'mediumtext CHARSET utf8mb4', 'longtext CHARSET latin1', 'longtext CHARSET utf16'],
    [...TEXTS, ...LONG_VALUES],
  ],
  [
    ['utf8mb4', 'latin1', 'utf16', 'binary'].flatMap((name) =>
      ['enum', 'set'].map((type) => `${type}(${CHOICES}) CHARSET ${name}`),
    ),
    CHOICE_VALUES,
  ],
  [
    // Most collations take all emoji for equal, so the text of a choice does not say which one it is.
    [
      "enum('👍','👎','a','A') COLLATE utf8mb4_general_ci",
      "set('👍','👎') COLLATE utf8mb4_general_ci",
      "enum('a','')",
      "set('','a')",
      "enum(x'8790',x'81E0') CHARSET cp932",
      "enum(x'FF',x'00FE') CHARSET binary",
    ],
    CHOICE_VALUES.slice(0, 5),
  ],
  [
    [
      `set(${Array.from({ length: 64 }, (_, bit) => `'b${bit || '😀'}'`)
        .join()
        .replace('b63', '')})`,
    ],
    ['~0', '1 << 63', '1'],
  ],
  [['json'], [String.raw`'{"a": "\\"😀", "n": 1.0e400}'`, "'[]'"]],
  [
    ['uuid'],
    ['123e4567-e89b-12d3-a456-426614174000', '00000000-0000-0000-0000-000000000000', 'f'.repeat(32)].map(
      (id) => `'${id}'`,
    ),
  ],
  [['inet6'], ["'2001:db8::1'", "'::'", "'::ffff:192.0.2.1'", "'::192.0.2.1'"]],
  [['inet4'], ["'0.0.0.0'", "'255.255.255.255'"]],
];
