import { DNS_RECORD_TYPES, DNS_RECORDS_PER_ZONE } from '#libs/contracts';
import { DnsFault, quote } from './dns-fault.js';
import { toTypeName } from './generic-form.js';
import { readFileName } from './names.js';
import { SKIPPED_TYPES, splitRecord } from './record-head.js';
import { readType, readValue } from './record-values.js';
import { type Entry, scanEntries, type Token } from './tokens.js';

const ROUTING_TYPES = ['MX', 'CNAME', 'A', 'AAAA'] as const;
type RoutingType = (typeof ROUTING_TYPES)[number];

const KNOWN_TYPES = new Set<string>([...DNS_RECORD_TYPES, ...SKIPPED_TYPES]);
/** Leaves space for the signatures of a zone that has as many records as are allowed here. */
const ENTRIES_MAX = 5 * DNS_RECORDS_PER_ZONE;

const mentionsMx = (tokens: readonly Token[]): boolean =>
  tokens.some(({ text, isQuoted }) => !isQuoted && toTypeName(text) === 'MX');

/**
 * The records of a zone file that decide where mail goes. Unlike `readZoneFile`, this ignores the faults of all other
 * lines. It throws a `DnsFault` where a fault could change the answer, and never guesses.
 */
export class RoutingRecords {
  /** By absolute name and type: the values, or why one of them cannot be read. */
  private readonly sets = new Map<string, Set<string> | DnsFault>();
  /** Why any name could have an MX record that was not read. */
  private doubt: DnsFault | null = null;
  private origin: string;
  /** The name of the last record, which is read only when it is needed. */
  private owner: { readonly text: string; readonly origin: string; name?: string | DnsFault } = {
    text: '',
    origin: '',
  };

  constructor(text: string, zone: string) {
    this.origin = zone;
    let count = 0;
    for (const entry of scanEntries(text)) {
      try {
        count += 1;
        if (count > ENTRIES_MAX) throw new DnsFault(`the zone file has more than ${ENTRIES_MAX} records`);
        this.readEntry(entry);
      } catch (error) {
        this.doubt = locateFault(error, entry);
        return;
      }
    }
    if (this.sets.size === 0) this.doubt = new DnsFault('the zone file has no records for mail or addresses');
  }

  /** Returns the values as they are stored, without the final dot of a target. */
  list(name: string, type: RoutingType): string[] {
    const found = this.doubt ?? this.sets.get(`${name} ${type}`) ?? [];
    if (found instanceof DnsFault) throw found;
    return [...found];
  }

  /** Throws if the entry could hide an MX record of any name. */
  private readEntry(entry: Entry): void {
    const { isIndented, tokens, fault } = entry;
    const first = isIndented ? null : (tokens[0]?.text ?? '');
    // A parenthesis that is not closed swallows the lines after it.
    const isSpread = entry.lastLine > entry.line && mentionsMx(tokens);
    if (isSpread && fault !== null) throw fault;
    if (first?.startsWith('$') === true) {
      this.applyDirective(first.toUpperCase(), entry);
      return;
    }
    if (first !== null) this.owner = { text: first, origin: this.origin };
    const { typeName, value } = splitRecord(isIndented ? tokens : tokens.slice(1));
    if (!KNOWN_TYPES.has(typeName) && mentionsMx(tokens)) readType(typeName);
    if (isSpread && typeName !== 'MX' && !typeName.startsWith('NSEC') && typeName !== 'RRSIG')
      throw new DnsFault('a parenthesis seems to enclose an MX record');
    const type = ROUTING_TYPES.find((one) => one === typeName);
    if (type !== undefined) this.addRecord(type, value, entry);
  }

  private applyDirective(directive: string, { tokens, fault }: Entry): void {
    if (directive !== '$ORIGIN' && directive !== '$INCLUDE' && !mentionsMx(tokens)) return;
    if (directive !== '$ORIGIN' || tokens.length !== 2)
      throw new DnsFault(`${quote(directive)} cannot be followed here`);
    if (fault !== null) throw fault;
    this.origin = readFileName(tokens[1]?.text ?? '', this.origin);
  }

  private addRecord(type: RoutingType, value: readonly Token[], entry: Entry): void {
    const name = this.readOwner(type);
    if (name === null) return;
    const key = `${name} ${type}`;
    const set = this.sets.get(key) ?? new Set<string>();
    if (set instanceof DnsFault) return;
    try {
      if (entry.fault !== null) throw entry.fault;
      const text = readValue(type, value, (target) => readFileName(target, this.origin));
      this.sets.set(key, set.add(text.replace(/\.$/, '')));
    } catch (error) {
      this.sets.set(key, locateFault(error, entry));
    }
  }

  /** Returns null for a name that cannot be read, unless it has an MX record, which could be meant for the domain. */
  private readOwner(type: RoutingType): string | null {
    const { owner } = this;
    try {
      owner.name ??= readFileName(owner.text, owner.origin);
    } catch (error) {
      if (!(error instanceof DnsFault)) throw error;
      owner.name = error;
    }
    if (typeof owner.name === 'string') return owner.name;
    if (type === 'MX') throw owner.name;
    return null;
  }
}

function locateFault(error: unknown, { line }: Entry): DnsFault {
  if (!(error instanceof DnsFault)) throw error;
  return new DnsFault(`line ${line}: ${error.message}`);
}
