import type { RawRow } from '../../server/raw-rows.js';
import type { ValueForm } from './column-values.js';
import { ESCAPES } from './dump-text.js';

type Style = ValueForm['style'];

export interface InsertLayout {
  /** An INSERT up to its first row. */
  readonly head: string;
  /** For each column, the styles of its consecutive values in a raw row. */
  readonly styles: readonly (readonly Style[])[];
  /** Statements that come before and after all rows. */
  readonly before?: string;
  readonly after?: string;
  /** If set, each row gets a statement of its own, and this one follows it. */
  readonly afterEachRow?: string;
}

/** A statement ends with the row that takes it beyond this size. */
const STATEMENT_BYTES = 1_000_000;
const PART_BYTES = 2 ** 17;
/** A longer value is written in slices, so that it is never in memory a second time. */
const SLICE_BYTES = 2 ** 15;

const ESCAPE_CODES = Uint8Array.from(
  { length: 256 },
  (_, code) => ESCAPES[String.fromCharCode(code)]?.charCodeAt(0) ?? 0,
);
const HEX_DIGITS = Buffer.from('0123456789ABCDEF');
const [QUOTE, OPENING, CLOSING, COMMA, ZERO, BACKSLASH, X, LINE_FEED] = [
  0x27, 0x28, 0x29, 0x2c, 0x30, 0x5c, 0x78, 0x0a,
];
const [NULL, NO_VALUES] = [Buffer.from('NULL'), Buffer.from('(')];
/** Each value leaves this much space free, for the punctuation up to the next one. */
const SPARE_BYTES = 16;

/** Writes rows as INSERT statements. Every byte of a dump passes through here, so it works on buffers. */
export class InsertWriter {
  private readonly full: Buffer[] = [];
  private part = Buffer.allocUnsafe(PART_BYTES);
  private length = 0;
  /** Null between statements. */
  private statementBytes: number | null = null;
  private readonly head: Buffer;
  private readonly tail: Buffer;

  constructor(private readonly layout: InsertLayout) {
    this.head = Buffer.from(layout.head);
    this.tail = Buffer.from(`;\n${layout.afterEachRow ?? ''}`);
    this.append(Buffer.from(layout.before ?? ''), 'bare');
  }

  /** Yields the parts of the text that have become full. */
  *write(rows: readonly RawRow[]): Generator<Buffer> {
    const { styles: columns, afterEachRow } = this.layout;
    for (const row of rows) {
      if (this.statementBytes === null) this.append(this.head, 'bare');
      else this.put(COMMA);
      this.put(LINE_FEED);
      let index = 0;
      let bytes = this.statementBytes ?? 0;
      for (const styles of columns) {
        this.put(index === 0 ? OPENING : COMMA);
        let form = 0;
        while (form < styles.length - 1 && row[index + form] === null) form += 1;
        const value = row[index + form] ?? NULL;
        // `0x` needs at least one byte.
        const style = value === NULL ? 'bare' : value.length === 0 ? 'quoted' : (styles[form] ?? 'bare');
        index += styles.length;
        if (style === 'hex') this.put(ZERO);
        if (style !== 'bare') this.put(style === 'hex' ? X : QUOTE);
        if (value.length <= SLICE_BYTES) this.append(value, style);
        else yield* this.appendInSlices(value, style);
        if (style === 'quoted') this.put(QUOTE);
        bytes += value.length * (style === 'hex' ? 2 : 1) + 3;
      }
      // A table can have only generated columns.
      if (index === 0) this.append(NO_VALUES, 'bare');
      this.put(CLOSING);
      this.statementBytes = bytes;
      if (bytes >= STATEMENT_BYTES || afterEachRow !== undefined) this.endStatement();
    }
    yield* this.full.splice(0);
  }

  /** Returns the rest of the text. */
  end(): Buffer[] {
    this.endStatement();
    this.append(Buffer.from(this.layout.after ?? ''), 'bare');
    return [...this.full, this.part.subarray(0, this.length)];
  }

  private endStatement(): void {
    if (this.statementBytes !== null) this.append(this.tail, 'bare');
    this.statementBytes = null;
  }

  private put(byte: number): void {
    this.part[this.length++] = byte;
  }

  private *appendInSlices(value: Buffer, style: Style): Generator<Buffer> {
    for (let start = 0; start < value.length; start += SLICE_BYTES) {
      this.append(value.subarray(start, start + SLICE_BYTES), style);
      yield* this.full.splice(0);
    }
  }

  private append(bytes: Buffer, style: Style): void {
    const count = bytes.length;
    if (this.length + 2 * count + SPARE_BYTES > this.part.length) {
      this.full.push(this.part.subarray(0, this.length));
      this.part = Buffer.allocUnsafe(Math.max(PART_BYTES, 2 * count + SPARE_BYTES));
      this.length = 0;
    }
    const { part } = this;
    let at = this.length;
    if (style === 'bare') {
      for (let index = 0; index < count; index += 1) part[at++] = bytes[index] ?? 0;
    } else if (style === 'hex') {
      for (let index = 0; index < count; index += 1) {
        const byte = bytes[index] ?? 0;
        part[at++] = HEX_DIGITS[byte >> 4] ?? 0;
        part[at++] = HEX_DIGITS[byte & 15] ?? 0;
      }
    } else {
      for (let index = 0; index < count; index += 1) {
        const byte = bytes[index] ?? 0;
        const escape = ESCAPE_CODES[byte] ?? 0;
        if (escape !== 0) part[at++] = BACKSLASH;
        part[at++] = escape || byte;
      }
    }
    this.length = at;
  }
}
