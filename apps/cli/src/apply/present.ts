import { listAll, type ListQuery } from '../lookup.js';
import type { Session } from '../session.js';
import { readable } from './kinds/apply-kind.js';
import { APPLY_KINDS } from './kinds/index.js';
import type { Kind } from './kinds.js';
import type { PresentObject } from './present-object.js';
import { PresentState } from './present-state.js';

/** Fetches the existing objects of the given kinds. */
export async function readPresent(session: Session, kinds: ReadonlySet<Kind>): Promise<PresentState> {
  const nodes = await readable(session, 'nodes', async () => (await listAll(nodesOf(session), {})).items);
  const objects = new Map<Kind, ReadonlyMap<string, PresentObject>>();
  for (const kind of kinds) objects.set(kind, await APPLY_KINDS[kind].read(session, nodes));
  return new PresentState(objects, nodes);
}

const nodesOf = (session: Session) => (query: ListQuery) => session.api.GET('/api/v1/nodes', { params: { query } });
