import { shownNodeState } from '../../../ui/shown-state.js';
import { inOrder } from '../../../ui/sorting.js';
import type { Lane, MapNode } from './lane.js';

/** One node, or several that differ only in their names and addresses. */
export type MapColumn = readonly [MapNode, ...MapNode[]];

/** Up to this number of nodes, each has a column of its own. */
const UNFOLDED_MAX = 6;

const isDirector = ({ spec }: MapNode): number => Number(spec.roles.includes('director'));

/** A node that fails, or holds something, differs from its neighbours, and so stands out of a large cluster. */
export function arrangeColumns(nodes: readonly MapNode[], lanes: readonly Lane[]): MapColumn[] {
  const sorted = [...nodes].sort((one, other) => isDirector(other) - isDirector(one) || inOrder(one.name, other.name));
  if (sorted.length <= UNFOLDED_MAX) return sorted.map((node) => [node]);
  const columns = new Map<string, MapColumn>();
  for (const node of sorted) {
    const places = lanes.map((lane) => [lane.places.get(node.id)?.state, lane.places.get(node.id)?.text]);
    const key = JSON.stringify([[...node.spec.roles].sort(), node.spec.maintenance, shownNodeState(node), places]);
    const alike = columns.get(key);
    columns.set(key, alike === undefined ? [node] : [...alike, node]);
  }
  return [...columns.values()];
}
