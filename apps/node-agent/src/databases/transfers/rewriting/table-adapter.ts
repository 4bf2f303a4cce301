import { quoteName } from '../../server/sql.js';
import { IDENTIFIER, type Statement, unquote } from './statement.js';

const TABLE = new RegExp(
  String.raw`^\s*(CREATE|ALTER)\s+(?:OR\s+REPLACE\s+)?(?:TEMPORARY\s+)?TABLE\s+(?:IF\s+NOT\s+EXISTS\s+)?(?:${IDENTIFIER}\.)?(${IDENTIFIER})`,
  'dgi',
);
const OTHER_ENGINE = '(?:MyISAM|Aria|MEMORY|HEAP|CSV|ARCHIVE|TokuDB|RocksDB)';
const ENGINE = new RegExp(String.raw`\bENGINE[\s=]+${OTHER_ENGINE}\b|(?<=\) )TYPE=(?:${OTHER_ENGINE}|InnoDB)\b`, 'dgi');
/** In a routine, the word can also be the name of a column. */
const ENGINE_IN_BODY = new RegExp(
  String.raw`\bENGINE(?<=(?:\)|(?:TABLE|EXISTS)\s+${IDENTIFIER})\s*ENGINE)[\s=]+${OTHER_ENGINE}\b`,
  'dgi',
);
const ENGINE_WITHOUT_ROWS = /\bENGINE[\s=]+(?:MRG_MyISAM|MERGE|FEDERATED)\b/i;
/** InnoDB lacks these row formats, or cannot store a row with many long texts in them. */
const OLD_ROW_FORMAT = /\bROW_FORMAT[\s=]+(?:FIXED|PAGE|COMPACT|REDUNDANT)\b/dgi;
const GENERATED_NULL = /\b(?:NOT )?NULL\b(?<=\) (?:STORED|VIRTUAL) (?:NOT )?NULL)/dgi;
/** Matches INVISIBLE on an index, as MySQL Workbench writes it, but not on a column, where MariaDB accepts it. */
const INVISIBLE_INDEX = /\bINVISIBLE\b(?<=(?:\bASC|\bDESC|[`)])\) INVISIBLE)(?<=\b(?:INDEX|KEY) [^\n]{1,500})/dgi;
const MYSQL_PARSER = new RegExp(String.raw`\bWITH PARSER (${IDENTIFIER})`, 'dgi');
/** A key and its first column. */
const KEY = new RegExp(
  String.raw`\b(?:KEY|INDEX|UNIQUE)\b\s*(?:${IDENTIFIER}\s*)?(?:\bUSING \w+\s*)?\(\s*(${IDENTIFIER})`,
  'dgi',
);
/** The whole definition of an AUTO_INCREMENT column. */
const COUNTER = new RegExp(
  String.raw`(?:[(,]|\bMODIFY)\s*(${IDENTIFIER})\s+\w*int\w{0,4}(?:\(\d+\))?[\w\s]{1,50}?\bAUTO_INCREMENT\b[\w\s']*`,
  'dgi',
);
const KEY_COLUMNS_MAX = 200_000;

/** Changes the definitions of tables that another server has accepted, and that this one would refuse. */
export class TableAdapter {
  /** The columns with which a key begins, by table. phpMyAdmin adds keys and counters in separate statements. */
  private readonly keyColumns = new Map<string, Set<string>>();
  private keyColumnCount = 0;

  constructor(
    private readonly enforcesInnodb: boolean,
    private readonly addNote: (note: string) => void,
  ) {}

  hasTable(name: string): boolean {
    return this.keyColumns.has(name);
  }

  /** A dump of our own needs changes only if it comes from an external server with MyISAM tables. */
  adapt(statement: Statement, isOwnDump: boolean): void {
    const [, verb = '', quotedName] = statement.find(TABLE)[0]?.texts ?? [];
    // The server converts a table itself, but not in the mode NO_ENGINE_SUBSTITUTION, which is MySQL's default.
    if (this.enforcesInnodb && !isOwnDump) {
      const pattern = quotedName === undefined ? ENGINE_IN_BODY : ENGINE;
      this.replaceAll(statement, pattern, 'ENGINE=InnoDB', 'Tables of other engines were converted to InnoDB.');
    }
    if (quotedName === undefined) return;
    const name = unquote(quotedName);
    this.indexCounter(statement, name, verb.toUpperCase() === 'CREATE');
    if (this.enforcesInnodb && ENGINE_WITHOUT_ROWS.test(statement.code))
      this.addNote(`The table ${quoteName(name)} showed the rows of other tables, and is now an empty InnoDB table.`);
    if (isOwnDump) return;
    this.replaceAll(statement, OLD_ROW_FORMAT, 'ROW_FORMAT=DYNAMIC', 'Older row formats were replaced with DYNAMIC.');
    this.replaceAll(statement, GENERATED_NULL, '', 'Generated columns allow NULL, as MariaDB requires.');
    this.replaceAll(statement, INVISIBLE_INDEX, '', 'Invisible indexes became ordinary ones.');
    for (const match of statement.find(MYSQL_PARSER).filter(({ texts }) => /ngram|mecab/.test(texts[1] ?? ''))) {
      statement.replace(match, '');
      this.addNote(`A full-text index of ${quoteName(name)} uses the default parser, because MariaDB lacks MySQL's.`);
    }
  }

  private replaceAll(statement: Statement, pattern: RegExp, replacement: string, note: string): void {
    for (const match of statement.find(pattern)) {
      statement.replace(match, replacement);
      this.addNote(note);
    }
  }

  /** MyISAM allows AUTO_INCREMENT in the second column of a key. InnoDB needs a key that begins with that column. */
  private indexCounter(statement: Statement, table: string, isNew: boolean): void {
    const keyColumns = isNew ? new Set<string>() : this.keyColumns.get(table);
    if (keyColumns === undefined || this.keyColumnCount > KEY_COLUMNS_MAX) return;
    for (const { texts } of statement.find(KEY)) keyColumns.add(unquote(texts[1] ?? '').toLowerCase());
    this.keyColumns.set(table, keyColumns);
    this.keyColumnCount += keyColumns.size + 1;
    const [counter] = statement.find(COUNTER);
    if (!this.enforcesInnodb || counter === undefined) return;
    const { start, end } = counter;
    const [, column = ''] = counter.texts;
    const isKey = /\b(?:KEY|UNIQUE)\b/i.test(statement.code.slice(start, end));
    if (isKey || keyColumns.has(unquote(column).toLowerCase())) return;
    statement.replace({ start: end, end }, `, ${isNew ? '' : 'ADD '}KEY (${column})`);
    this.addNote(`AUTO_INCREMENT in ${quoteName(table)} now counts through the whole table, and not for each group.`);
  }
}
