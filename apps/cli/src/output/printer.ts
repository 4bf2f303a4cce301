import { stringify } from 'yaml';
import { ageOf } from './age.js';
import { renderSummary } from './summary.js';
import { renderFields, renderTable, safeText, type Column } from './table.js';

/** `wide` adds an AGE column to tables, and shows every field and step. `name` prints only names, one per line. */
export const FORMATS = ['table', 'wide', 'name', 'json', 'yaml'] as const;
export type Format = (typeof FORMATS)[number];

/** Results go to `out`. Progress and errors go to `err`. */
export interface Streams {
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
  /** Returns false once the reader has closed the output, as `| head` does. */
  readonly isRead?: () => boolean;
  /** Writes bytes unchanged, and resolves when they are written. Without it, they are printed as UTF-8. */
  readonly bytes?: (stream: 'stdout' | 'stderr', data: Buffer) => Promise<void>;
}

/** Prints results in the requested format. JSON and YAML contain the API response unchanged. */
export class Printer {
  constructor(
    private readonly format: Format,
    private readonly streams: Streams,
  ) {}

  list<Row>(answer: { readonly items: readonly Row[] }, columns: readonly Column<Row>[]): void {
    this.table(answer, answer.items, columns);
  }

  /** Prints `rows` as a table, or the whole `answer` as JSON or YAML. */
  table<Row>(answer: unknown, rows: readonly Row[], columns: readonly Column<Row>[]): void {
    if (this.format === 'name') for (const row of rows) this.#name(row);
    else if (this.#isForPeople)
      this.#line(renderTable(this.format === 'wide' ? withAge(columns, rows) : columns, rows));
    else this.#document(answer);
  }

  /** Prints one object. `shown` is an optional shorter version for table output. */
  object(answer: unknown, shown = answer): void {
    if (this.format === 'name') this.#name(answer);
    else if (this.#isForPeople) this.#line(renderFields(shown));
    else this.#document(answer);
  }

  /** Prints the result of a `show` command: a summary, or every field in the other formats. */
  show(answer: object): void {
    if (this.isBrief) this.#line(renderSummary(answer));
    else this.object(answer);
  }

  /** True for the default format, which leaves out what few readers need. */
  get isBrief(): boolean {
    return this.format === 'table';
  }

  /** Prints one object, with a ready-made summary in place of its fields for table output. */
  summary(answer: unknown, text: string): void {
    if (this.#isForPeople) this.#line(text);
    else this.object(answer);
  }

  /** Prints `text` for table output, or `answer` as JSON or YAML. Pass null to print nothing in that format. */
  text(text: string | null, answer: unknown): void {
    if (this.#isForPeople) {
      if (text !== null) this.#line(text);
    } else if (answer !== null && this.format !== 'name') this.#document(answer);
  }

  /** Prints documents as a YAML stream, or as one JSON array. */
  documents(documents: readonly object[]): void {
    if (this.format === 'json') this.#document(documents);
    else this.#line(documents.map((one) => `---\n${toYaml(one)}`).join('\n'));
  }

  /** Prints one item of a stream as a line of text, a line of JSON, or a YAML document. */
  entry(answer: unknown, line: string): void {
    if (this.#isForPeople) this.#line(line);
    else if (this.format === 'name') this.#name(answer);
    else if (this.format === 'json') this.#line(JSON.stringify(answer));
    else this.#line(`---\n${toYaml(answer)}`);
  }

  /** Prints the output of another program as it is, whatever the format. */
  async relay(stream: 'stdout' | 'stderr', data: Buffer): Promise<void> {
    const { bytes, out, err } = this.streams;
    if (bytes === undefined) (stream === 'stdout' ? out : err)(data.toString());
    else await bytes(stream, data);
  }

  /** False once the reader has closed the output, so that commands that stream forever can stop. */
  get isRead(): boolean {
    return this.streams.isRead?.() ?? true;
  }

  /** Prints progress or a hint to standard error, so that it never mixes with results. */
  note(text: string): void {
    this.streams.err(`${text}\n`);
  }

  get #isForPeople(): boolean {
    return this.format === 'table' || this.format === 'wide';
  }

  /** Prints the object's name, or its id if it has no name. Other commands accept either as an argument. */
  #name(value: unknown): void {
    const name = nameOf(value);
    if (name !== null) this.#line(safeText(name));
  }

  #document(value: unknown): void {
    this.#line(this.format === 'json' ? JSON.stringify(value, null, 2) : toYaml(value));
  }

  #line(text: string): void {
    this.streams.out(`${text}\n`);
  }
}

/** Also quotes what only YAML 1.1 takes for a boolean or a number, such as NO and 12:30, because Ansible reads that. */
const toYaml = (value: unknown): string => stringify(value, { compat: 'yaml-1.1' }).trimEnd();

/** For the response to a change, returns the name of the changed object. */
function nameOf(value: unknown): string | null {
  if (typeof value !== 'object' || value === null) return null;
  const { name, id, number, object } = value as Readonly<Record<string, unknown>>;
  if (typeof name === 'string' && name !== '') return name;
  const numberText = typeof number === 'number' ? String(number) : null;
  return nameOf(object) ?? (typeof id === 'string' ? id : numberText);
}

function withAge<Row>(columns: readonly Column<Row>[], rows: readonly Row[]): readonly Column<Row>[] {
  const bornAt = (row: Row): unknown => (row as { readonly createdAt?: unknown }).createdAt;
  if (!rows.some((row) => typeof bornAt(row) === 'string')) return columns;
  return [...columns, { heading: 'AGE', cell: (row) => ageOf(String(bornAt(row)), Date.now()) }];
}
