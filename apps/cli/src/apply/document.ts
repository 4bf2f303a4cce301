import {
  type Document,
  isMap,
  isScalar,
  isSeq,
  LineCounter,
  type Node,
  parseAllDocuments,
  type ParsedNode,
  visit,
} from 'yaml';
import { messageOf } from '#libs/errors';
import { assertExpandable, ExpansionRefused, nestedTooDeeply } from './expansion.js';
import { DocumentsRefused, type DocumentFault } from './faults.js';
import { APPLY_KINDS } from './kinds/index.js';
import { isJson, KINDS, part } from './kinds.js';
import { type SourceDocument, titleOf } from './source-document.js';

/** The text of a file, with the name to use for it in messages. */
export interface SourceText {
  readonly name: string;
  readonly text: string;
}

const NO_BREAK_SPACE = 'The line has a no-break space, as in text from a web page. Replace it with a space.';

/** Reads all documents of all files. Throws one error that lists every fault. */
export function readDocuments(sources: readonly SourceText[]): SourceDocument[] {
  const faults: DocumentFault[] = [];
  const documents = sources.flatMap((source) => documentsOf(source, faults));
  const known = new Map<string, SourceDocument>();
  for (const document of documents) {
    const key = `${document.kind}\n${document.identity}`;
    const first = known.get(key);
    if (first === undefined) known.set(key, document);
    else {
      const message = `${titleOf(document)} is already defined at ${first.place('')}`;
      faults.push({ place: document.place(''), pointer: '', message, hint: 'Remove one of the two.' });
    }
  }
  if (faults.length > 0) throw new DocumentsRefused(faults);
  const order = (document: SourceDocument): number => KINDS.indexOf(document.kind);
  // A paired address refers to another address, which must exist first.
  const isPaired = ({ body }: SourceDocument): boolean => typeof part(body, 'spec')['pairedWith'] === 'string';
  return documents.sort((one, other) => order(one) - order(other) || Number(isPaired(one)) - Number(isPaired(other)));
}

function documentsOf({ name, text }: SourceText, faults: DocumentFault[]): SourceDocument[] {
  const lines = new LineCounter();
  const placeOf = (offset: number): string => `${name}:${lines.linePos(offset).line}`;
  const attempt = <T>(work: () => T): T | null => {
    try {
      return work();
    } catch (error) {
      if (!(error instanceof ExpansionRefused)) throw error;
      faults.push({ place: placeOf(error.offset), pointer: '', message: error.message, hint: error.hint });
      return null;
    }
  };
  const isDamaged = text.includes('\uFFFD');
  const found: SourceDocument[] = [];
  for (const document of attempt(() => parseYaml(text, lines)) ?? []) {
    for (const error of document.errors) {
      const hint = text.slice(error.pos[0]).split('\n', 1).join().includes('\u00A0') ? NO_BREAK_SPACE : 'Fix the YAML.';
      faults.push({ place: placeOf(error.pos[0]), pointer: '', message: error.message, hint });
    }
    if (isDamaged) faults.push(...damageIn(document, placeOf));
    if (document.errors.length > 0 || document.contents === null) continue;
    const { contents } = document;
    const nodes: readonly unknown[] = isSeq(contents) ? contents.items : [contents];
    const values = attempt(() => expand(document, contents));
    for (const [index, node] of nodes.entries()) {
      const value: unknown = isSeq(contents) && Array.isArray(values) ? values[index] : values;
      const place = (pointer: string): string => placeOf(offsetOf(node, pointer));
      // Skip empty documents, such as the one after a trailing `---`.
      if (value === null) continue;
      const one = documentOf(value, place, faults);
      if (one !== null) found.push(one);
    }
  }
  return found;
}

function parseYaml(text: string, lineCounter: LineCounter): Document.Parsed[] {
  let documents: Document.Parsed[];
  try {
    // A carriage return alone ends a line, too (YAML 1.2, section 5.4).
    documents = parseAllDocuments(text.replaceAll(/\r(?!\n)/g, '\n'), {
      lineCounter,
      prettyErrors: false,
      merge: true,
    });
  } catch (error) {
    // Very deep nesting overflows the YAML library's stack. The library throws some of those overflows, which are
    // handled here, and lists the others among its parse errors.
    throw error instanceof RangeError ? nestedTooDeeply(0) : error;
  }
  const overflow = documents.flatMap(({ errors }) => errors).find(({ code }) => code === 'RESOURCE_EXHAUSTION');
  if (overflow !== undefined) throw nestedTooDeeply(overflow.pos[0]);
  return documents;
}

/** The data of a document, with its aliases and merge keys resolved. */
function expand(document: Document.Parsed, contents: ParsedNode): unknown {
  assertExpandable(contents);
  try {
    return document.toJS({ maxAliasCount: -1 });
  } catch (error) {
    throw new ExpansionRefused(contents.range[0], messageOf(error), 'Fix the YAML.');
  }
}

/** Reports values with U+FFFD, which stands for bytes that could not be decoded. Invalid bytes in comments are harmless. */
function damageIn(document: Document.Parsed, placeOf: (offset: number) => string): DocumentFault[] {
  const faults: DocumentFault[] = [];
  visit(document, {
    Scalar: (_, { value, range }) => {
      if (typeof value !== 'string' || !value.includes('\uFFFD')) return;
      const message = `${JSON.stringify(value.slice(0, 40))} has a character that was read in the wrong encoding`;
      faults.push({
        place: placeOf(range?.[0] ?? 0),
        pointer: '',
        message,
        hint: 'Save the file as UTF-8, or name its encoding with --encoding.',
      });
    },
  });
  return faults;
}

/** Returns the text offset of a JSON Pointer, or of its nearest existing parent. */
function offsetOf(node: unknown, pointer: string): number {
  let present = node as Node | ParsedNode | null;
  let offset = present?.range?.[0] ?? 0;
  for (const segment of pointer.split('/').slice(1)) {
    const name = segment.replaceAll('~1', '/').replaceAll('~0', '~');
    if (isMap(present)) {
      const pair = present.items.find(({ key }) => isScalar(key) && String(key.value) === name);
      if (pair === undefined) break;
      offset = (pair.key as Node).range?.[0] ?? offset;
      present = pair.value as Node | null;
    } else if (isSeq(present)) {
      present = (present.items[Number(name)] ?? null) as Node | null;
      if (present === null) break;
      offset = present.range?.[0] ?? offset;
    } else break;
  }
  return offset;
}

function documentOf(
  value: unknown,
  place: (pointer: string) => string,
  faults: DocumentFault[],
): SourceDocument | null {
  const refuse = (pointer: string, message: string, hint: string): null => {
    faults.push({ place: place(pointer), pointer, message, hint });
    return null;
  };
  if (!isJson(value)) return refuse('', 'the document is not a YAML mapping', 'A document begins with `kind:`.');
  const { kind: word, ...body } = value;
  const kind = KINDS.find((known) => known === word);
  const kinds = `Kinds are ${KINDS.join(', ')}.`;
  if (word === undefined) return refuse('', 'the kind is missing', `Begin with \`kind:\`. ${kinds}`);
  if (kind === undefined) return refuse('/kind', `${JSON.stringify(word)} is not a known kind`, kinds);
  const rules = APPLY_KINDS[kind];
  const identity = rules.identityOf(body);
  if (identity === null) {
    const naming = typeof rules.naming === 'function' ? rules.naming(body) : rules.naming;
    return refuse(
      naming.pointer,
      'is missing or is not a string',
      `This field identifies the ${kind}, for example ${naming.example}.`,
    );
  }
  return { kind, identity, body, place };
}
