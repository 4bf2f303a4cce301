import { DnsFault, readType, readTypedRecord } from '#libs/dns';
import { kindOf } from '#libs/kinds';
import { isJson, type Json, part, without } from '../kinds.js';
import { type ApplyKind, textOf } from './apply-kind.js';
import { describedKind } from './described.js';

/** Writes a record as the manager stores it. The manager objects to one that is left as it is. */
function toStoredRecord(record: unknown, zone: string): unknown {
  if (!isJson(record)) return record;
  const { name, type, value, ttl } = record;
  if (typeof name !== 'string' || typeof type !== 'string' || typeof value !== 'string') return record;
  if (ttl !== undefined && typeof ttl !== 'number') return record;
  try {
    return { ...record, ...readTypedRecord({ name, type: readType(type), value, ttl }, zone) };
  } catch (error) {
    if (error instanceof DnsFault) return record;
    throw error;
  }
}

/** Another spelling of a record, such as a target without its final dot, does not count as a change. */
export const dnsZone: ApplyKind = {
  ...describedKind(kindOf('dns-zone')),
  changeOf: (body, present): Json => {
    const [spec, zone] = [part(body, 'spec'), textOf(present.spec['domain']) ?? ''];
    const records: unknown = spec['records'];
    const stored = Array.isArray(records) ? { records: records.map((record) => toStoredRecord(record, zone)) } : {};
    return { ...without(body, 'site'), spec: { ...spec, ...stored } };
  },
};
