import { findKind, type Kind } from '#libs/kinds';
import type { SourceDocument } from './source-document.js';
import type { DocumentFault } from './faults.js';
import { isJson, part, type Json } from './kinds.js';
import type { PresentState } from './present-state.js';

type Resolve = (value: unknown, pointer: string) => unknown;

/** Replaces node names in the body with node ids. Documents use names because ids differ between clusters. */
export function resolveNodeNames(
  { kind, body, place }: SourceDocument,
  present: PresentState,
  faults: DocumentFault[],
): Json {
  const resolve: Resolve = (value, pointer) => {
    if (typeof value !== 'string') return value;
    const node = present.nodeNamed(value);
    if (node !== null) return node.id;
    const hint = 'Run `directorate nodes list` to see the node names.';
    faults.push({ place: place(pointer), pointer, message: `there is no node ${value}`, hint });
    return value;
  };
  if (kind === 'store') return withStoreNodes(body, resolve);
  if (kind === 'redundancy-group') return withGroupNodes(body, resolve);
  const servers = kind === 'virtual-service' ? body['realServers'] : undefined;
  return {
    ...withNodeFields(findKind(kind) ?? {}, body, resolve),
    ...(Array.isArray(servers)
      ? { realServers: servers.map((server: unknown, index) => resolveServerNode(server, index, resolve)) }
      : {}),
  };
}

/** Applies `resolve` to the fields that the descriptor of a kind lists as `nodeFields`. */
export function withNodeFields({ nodeFields = [] }: Pick<Kind, 'nodeFields'>, body: Json, resolve: Resolve): Json {
  return nodeFields.reduce((resolved, field) => mapped(resolved, field, resolve), body);
}

/** Applies `resolve` to the node of a store and to the node of its replica. */
export function withStoreNodes(body: Json, resolve: Resolve): Json {
  return mapped(mapped(body, 'nodeId', resolve), 'replica', (replica, pointer) =>
    isJson(replica) ? { ...replica, nodeId: resolve(replica['nodeId'], `${pointer}/nodeId`) } : replica,
  );
}

/** Applies `resolve` to every node of a redundancy group. */
export function withGroupNodes(body: Json, resolve: Resolve): Json {
  return mapped(mapped(body, 'standbyIds', resolve), 'identities', (identity, pointer) =>
    isJson(identity) ? { ...identity, nodeId: resolve(identity['nodeId'], `${pointer}/nodeId`) } : identity,
  );
}

function resolveServerNode(server: unknown, index: number, resolve: Resolve): unknown {
  if (!isJson(server)) return server;
  return mapped(server, 'nodeId', (value, pointer) => resolve(value, `/realServers/${index}${pointer}`));
}

/** Applies `resolve` to a spec field, or to each entry if the field is a list. */
function mapped(body: Json, field: string, resolve: Resolve): Json {
  const spec = part(body, 'spec');
  const value = spec[field];
  if (value === undefined) return body;
  const resolved = Array.isArray(value)
    ? value.map((entry: unknown, index) => resolve(entry, `/spec/${field}/${index}`))
    : resolve(value, `/spec/${field}`);
  return { ...body, spec: { ...spec, [field]: resolved } };
}

/** Replaces a node id with the node's name, for exported documents. */
export function namedNode(id: unknown, present: PresentState): unknown {
  return typeof id === 'string' ? (present.nodeNamed(id)?.name ?? id) : id;
}
