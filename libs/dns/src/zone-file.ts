import { DNS_TTL_MAX_SECONDS, type ServedRecord } from '#libs/contracts';
import { DnsFault, quote } from './dns-fault.js';
import { readFileName } from './names.js';
import { SKIPPED_TYPES, splitRecord } from './record-head.js';
import { readType, readValue } from './record-values.js';
import { DEFAULT_TTL_SECONDS, type DnsRecord, placeInZone } from './records.js';
import { type Entry, LineFault, readEntries, type Token } from './tokens.js';
import { ZoneRecords } from './zone-rules.js';

/** In Cloudflare's exports, a TTL of one second stands for "automatic". */
const CLOUDFLARE_TTL = { automatic: 1, meant: 300 };
const UNIT_SECONDS: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60, h: 3600, d: 86_400, w: 604_800 };

/**
 * Reads the records of a zone file, without those that the cluster makes itself: SOA, the zone's own NS records, and
 * those of DNSSEC. Throws a `DnsFault` that names the line.
 */
export function readZoneFile(text: string, zone: string): DnsRecord[] {
  const reader = new ZoneFileReader(zone);
  let line = 0;
  try {
    for (const entry of readEntries(text)) {
      ({ line } = entry);
      reader.read(entry);
    }
  } catch (error) {
    if (!(error instanceof DnsFault)) throw error;
    throw new DnsFault(`line ${error instanceof LineFault ? error.line : line}: ${error.message}`);
  }
  if (line === 0) throw new DnsFault('the zone file has no records');
  const records = reader.records.finish();
  if (!text.includes('.ns.cloudflare.com')) return records;
  return records.map((record) =>
    record.ttl === CLOUDFLARE_TTL.automatic ? { ...record, ttl: CLOUDFLARE_TTL.meant } : record,
  );
}

class ZoneFileReader {
  readonly records: ZoneRecords;
  private origin: string;
  private lastName: string | null = null;
  /** The value of `$TTL`. Without it, a record has the TTL of the record before it. */
  private defaultTtl: number | null = null;
  private lastTtl: number | null = null;

  constructor(private readonly zone: string) {
    this.origin = zone;
    this.records = new ZoneRecords(zone);
  }

  read({ isIndented, tokens }: Entry): void {
    const rest = [...tokens];
    const first = isIndented ? null : (rest.shift()?.text ?? '');
    if (first?.startsWith('$') === true) {
      this.applyDirective(first.toUpperCase(), rest);
      return;
    }
    // Cloudflare writes the name of the SOA record without its final dot.
    const isSoaOfZone = first === this.zone && rest.some(({ text }) => text === 'SOA');
    if (first !== null) this.lastName = isSoaOfZone ? this.zone : readFileName(first, this.origin);
    if (this.lastName === null) throw new DnsFault('the first record has no name. Remove the spaces before it');
    this.readRecord(placeInZone(this.lastName, this.zone), rest);
  }

  private applyDirective(directive: string, [argument, ...others]: readonly Token[]): void {
    if (directive !== '$TTL' && directive !== '$ORIGIN')
      throw new DnsFault(`${quote(directive)} is not supported. Write out the records that it stands for`);
    if (argument === undefined || others.length > 0) throw new DnsFault(`${directive} needs exactly one value`);
    if (directive === '$TTL') this.defaultTtl = readTtl(argument.text);
    else this.origin = readFileName(argument.text, this.origin);
  }

  private readRecord(name: string, tokens: readonly Token[]): void {
    const { ttls, typeName, value } = splitRecord(tokens);
    if (typeName === '') throw new DnsFault('the record has no type');
    if (ttls.length > 1)
      throw new DnsFault('the record has two TTLs. If the first is its name, remove the spaces before it');
    const [ownTtl] = ttls;
    if (ownTtl !== undefined) this.lastTtl = readTtl(ownTtl);
    const ttl = ownTtl === undefined ? (this.defaultTtl ?? this.lastTtl) : this.lastTtl;
    // In a file from before RFC 2308, the last field of the SOA record is the default TTL.
    if (typeName === 'SOA' && ttl === null && value[0]?.text !== '\\#')
      this.defaultTtl = readTtl(value.at(-1)?.text ?? '');
    if (SKIPPED_TYPES.includes(typeName) || (typeName === 'NS' && name === '@')) return;
    const type = readType(typeName);
    const text = readValue(type, value, (target) => readFileName(target, this.origin));
    this.records.add({ name, type, ttl: ttl ?? DEFAULT_TTL_SECONDS, value: text });
  }
}

/** Reads seconds, or a duration such as `1h30m`. Resolvers keep nothing for longer than the maximum anyway. */
function readTtl(text: string): number {
  if (!/^(\d{1,10}|(\d{1,10}[smhdw])+)$/i.test(text)) throw new DnsFault(`${quote(text)} is not a valid TTL`);
  const parts = [...text.toLowerCase().matchAll(/(\d+)(\D?)/g)];
  const seconds = parts.reduce((sum, [, count, unit = '']) => sum + Number(count) * (UNIT_SECONDS[unit] ?? 0), 0);
  return Math.min(seconds, DNS_TTL_MAX_SECONDS);
}

export const renderZoneFile = (zone: string, records: readonly ServedRecord[]): string =>
  [`$ORIGIN ${zone}.`, ...records.map(({ name, ttl, type, value }) => [name, ttl, 'IN', type, value].join('\t'))]
    .map((line) => `${line}\n`)
    .join('');
