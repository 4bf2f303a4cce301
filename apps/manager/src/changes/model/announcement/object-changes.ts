import type { ConfigurationType } from '../configuration-tables.js';
import type { ObjectPair } from '../revision.js';

export const OBJECT_CHANGES = ['created', 'changed', 'deleted'] as const;

/** What happened to one top-level object. */
export interface ObjectChange {
  readonly change: (typeof OBJECT_CHANGES)[number];
  readonly type: Exclude<ConfigurationType, 'real-server'>;
  readonly id: string;
  /** Null if only the service's real servers changed, so its name is not available here. */
  readonly name: string | null;
}

/** Lists what a revision did, once per object. A change of a real server counts as a change of its service. */
export function objectChanges(pairs: readonly ObjectPair[]): ObjectChange[] {
  const own = pairs.flatMap(({ type, id, name, before, after }): ObjectChange[] => {
    if (type === 'real-server') return [];
    return [{ change: before === null ? 'created' : after === null ? 'deleted' : 'changed', type, id, name }];
  });
  const listed = new Set(own.map(({ id }) => id));
  const owners = pairs.flatMap(({ type, before, after }) => {
    const owner = type === 'real-server' ? (after ?? before)?.['virtual_service_id'] : undefined;
    return typeof owner === 'string' && !listed.has(owner) ? [owner] : [];
  });
  return [
    ...own,
    ...[...new Set(owners)].map((id): ObjectChange => ({ change: 'changed', type: 'virtual-service', id, name: null })),
  ];
}
