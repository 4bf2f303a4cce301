import { DNS_RECORDS_PER_ZONE } from '#libs/contracts';
import { DnsFault, quote } from './dns-fault.js';
import { FileFault, type LineRemarks } from './line-remarks.js';
import {
  forgottenDot,
  hasTopLevelDomain,
  isInZone,
  isRelative,
  readAbsoluteName,
  resolveName,
  toAbsolute,
  toRelative,
} from './names.js';
import { SKIPPED_TYPES } from './record-head.js';
import { readType, readValue } from './record-values.js';
import type { DnsRecord } from './records.js';
import type { RoutingPolicy, WrittenRecord, WrittenZone } from './written-record.js';
import { ZoneFull, ZoneRecords } from './zone-rules.js';

/** An alias can lead to another alias. */
const ALIAS_DEPTH_MAX = 5;
/** A record is added after those that it depends on or gives way to. Mail matters more than a CNAME beside it. */
const LATE_TYPES = ['DS', 'CNAME'];

/** Checks the records of an export against each other. Those that do not fit are left out and recorded. */
export function assembleZone(written: WrittenZone, zone: string, remarks: LineRemarks): DnsRecord[] {
  const own = written.records.filter(
    ({ name, typeName }) => !SKIPPED_TYPES.includes(typeName) && !(typeName === 'NS' && name === '@'),
  );
  const assembly = new ZoneAssembly(zone, written, remarks);
  const chosen = applyPolicies(own, remarks);
  const stageOf = ({ isAlias, typeName }: WrittenRecord): number =>
    isAlias === true ? LATE_TYPES.length : LATE_TYPES.indexOf(typeName);
  for (const record of chosen.toSorted((one, other) => stageOf(one) - stageOf(other))) assembly.add(record, chosen);
  return assembly.finish();
}

/** Of the sets among which a routing policy chooses, all visitors get one. Serving all would make a spare a partner. */
function applyPolicies(records: readonly WrittenRecord[], remarks: LineRemarks): WrittenRecord[] {
  const best = new Map<string, RoutingPolicy & { readonly line: number }>();
  for (const { name, typeName, policy = null, line } of records) {
    if (policy !== null && policy.precedence > (best.get(`${name} ${typeName}`)?.precedence ?? -1))
      best.set(`${name} ${typeName}`, { ...policy, line });
  }
  return records.filter(({ name, typeName, policy = null, line }) => {
    const chosen = best.get(`${name} ${typeName}`);
    if (policy === null || chosen === undefined) return true;
    const what = `the ${policy.kind} routing of Route 53 is not supported`;
    if (policy.setId === chosen.setId) remarks.note(line, `${what}, so all visitors get this record`);
    else remarks.refuse(line, `${what}, so only line ${chosen.line} can be imported`);
    return policy.setId === chosen.setId;
  });
}

class ZoneAssembly {
  private readonly checked: ZoneRecords;
  private readonly lines = new Map<DnsRecord, number>();
  private readonly names: ReadonlySet<string>;
  private aliasCount = 0;

  constructor(
    private readonly zone: string,
    private readonly written: WrittenZone,
    private readonly remarks: LineRemarks,
  ) {
    this.checked = new ZoneRecords(zone);
    this.names = new Set(written.records.map(({ name }) => toAbsolute(name, zone)));
  }

  add(record: WrittenRecord, all: readonly WrittenRecord[]): void {
    const { line, name, ttl, typeName, value, isAlias = false } = record;
    this.remarks.attempt(line, () => {
      if (value.some(({ text }) => text.includes('\uFFFD')))
        throw new DnsFault('the value has a character that was read in the wrong encoding');
      const type = readType(typeName);
      if (type === 'DS' && this.checked.list(name, 'NS').length === 0)
        throw new DnsFault(`${toAbsolute(name, this.zone)} has a DS record, but no NS record that delegates it`);
      const readName = (text: string): string => this.readTarget(text, record);
      if (isAlias) this.addAlias(record, all);
      else this.store({ name, type, ttl, value: readValue(type, value, readName) }, line);
    });
  }

  /** Returns the records in the order of the file. */
  finish(): DnsRecord[] {
    return this.checked.finish().toSorted((one, other) => (this.lines.get(one) ?? 0) - (this.lines.get(other) ?? 0));
  }

  private store(record: DnsRecord, line: number): void {
    try {
      this.checked.add(record);
    } catch (error) {
      // Which records would be left out depends on their order, so skipping them is no cure.
      throw error instanceof ZoneFull ? new FileFault(`line ${line}: ${error.message}`) : error;
    }
    this.lines.set(record, line);
  }

  /** A relative name of several labels that the file does not have has probably lost its final dot. */
  private readTarget(text: string, { origin, line }: WrittenRecord): string {
    const name = resolveName(text, origin);
    if (!isRelative(text, origin) || !text.includes('.') || this.names.has(name)) return name;
    if (this.written.lacksFinalDots) return readAbsoluteName(text);
    if (hasTopLevelDomain(text) || isInZone(readAbsoluteName(text), this.zone)) throw forgottenDot(text, name);
    this.remarks.note(line, `${quote(text)} has no final dot, so it means ${name}, which the file does not have`);
    return name;
  }

  /** An alias within the zone becomes a copy of its target's records, and any other alias a CNAME record. */
  private addAlias(alias: WrittenRecord, all: readonly WrittenRecord[]): void {
    const { line, name, ttl, typeName } = alias;
    this.aliasCount += 1;
    if (this.aliasCount > DNS_RECORDS_PER_ZONE) throw new FileFault(`a zone may have ${DNS_RECORDS_PER_ZONE} records`);
    const target = this.followAlias(alias, all);
    if (isInZone(target, this.zone)) {
      const copied = this.checked.list(toRelative(target, this.zone), readType(typeName));
      if (copied.length === 0) throw new DnsFault(`the alias leads to ${target}, which has no ${typeName} record`);
      for (const record of copied) this.store({ ...record, name }, line);
      this.remarks.note(line, `the alias became a copy of the records of ${target}, and does not follow their changes`);
      return;
    }
    const hasOthers = all.some((other) => other.name === name && other.isAlias !== true);
    if (name === '@' || hasOthers || !['A', 'AAAA', 'CNAME'].includes(typeName))
      throw new DnsFault(
        `aliases are not supported, and this one to ${target} cannot become a CNAME record, which must be the only record of its name`,
      );
    this.store({ name, type: 'CNAME', ttl, value: `${target}.` }, line);
    this.remarks.note(line, 'the alias became a CNAME record');
  }

  /** Returns the first name on the alias's way that is not an alias of the zone itself. */
  private followAlias(alias: WrittenRecord, all: readonly WrittenRecord[], depth = 0): string {
    if (alias.value.length !== 1) throw new DnsFault('an alias needs exactly one target');
    if (depth === ALIAS_DEPTH_MAX) throw new DnsFault('the aliases form a loop');
    const target = readValue('CNAME', alias.value, (text) => this.readTarget(text, alias)).slice(0, -1);
    const name = isInZone(target, this.zone) ? toRelative(target, this.zone) : null;
    const next = all.find((one) => one.isAlias === true && one.name === name && one.typeName === alias.typeName);
    return next === undefined ? target : this.followAlias(next, all, depth + 1);
  }
}
