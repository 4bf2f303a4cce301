import { toTypeName } from './generic-form.js';
import type { Token } from './tokens.js';

/** The cluster makes its own SOA record, signatures and keys. SPF is an obsolete copy of a TXT record (RFC 7208). */
// prettier-ignore
export const SKIPPED_TYPES = ['SOA', 'RRSIG', 'NSEC', 'NSEC3', 'NSEC3PARAM', 'DNSKEY', 'CDS', 'CDNSKEY', 'ZONEMD', 'SPF'];

export interface RecordParts {
  /** A valid record has at most one. */
  readonly ttls: readonly string[];
  /** In upper case, and empty if the record has no type. */
  readonly typeName: string;
  readonly value: readonly Token[];
}

/** Splits what follows a record's name in a zone file. The TTL and the class are optional, and come in either order. */
export function splitRecord(tokens: readonly Token[]): RecordParts {
  const typeIndex = tokens.findIndex(({ text }) => !/^(\d|in$|class1$)/i.test(text));
  const type = tokens[typeIndex];
  if (type === undefined) return { ttls: [], typeName: '', value: [] };
  const ttls = tokens.slice(0, typeIndex).flatMap(({ text }) => (/^\d/.test(text) ? text : []));
  return { ttls, typeName: toTypeName(type.text), value: tokens.slice(typeIndex + 1) };
}
