import type { FieldFault } from '#libs/errors';
import type { StoreSpecPatch } from './store.dto.js';

const OWN = ['nodeId', 'sizeBytes', 'device', 'replica'] as const;
const EXTERNAL = ['servers', 'path', 'nfsVersion', 'fsid', 'quotaPath'] as const;

/** Finds the required fields that a new store lacks, and fields that belong to the other kind of store. */
export function shapeFaults(spec: StoreSpecPatch): FieldFault[] {
  const { kind = 'machine' } = spec;
  const has = (field: keyof StoreSpecPatch): boolean => spec[field] !== undefined && spec[field] !== null;
  const missing = (field: keyof StoreSpecPatch, message = 'is missing'): FieldFault[] =>
    has(field) ? [] : [{ pointer: `/spec/${field}`, message }];
  const strange = (kind === 'machine' ? EXTERNAL : OWN).filter(has).map((field) => ({
    pointer: `/spec/${field}`,
    message: `is only for a store of the kind ${kind === 'machine' ? 'external' : 'machine'}`,
  }));
  if (kind === 'external') return [...strange, ...missing('servers'), ...missing('path')];
  if (has('sizeBytes') && has('device')) {
    return [...strange, { pointer: '/spec/device', message: 'must not be given together with sizeBytes' }];
  }
  const backing = has('device') ? [] : missing('sizeBytes', 'must be given, unless device is');
  return [...strange, ...missing('nodeId'), ...backing];
}
