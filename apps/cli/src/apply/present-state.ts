import type { Schemas } from '#libs/api-client';
import type { Kind } from './kinds.js';
import type { PresentObject } from './present-object.js';

/** The existing objects, by kind and identity. Kinds that were not fetched appear empty. */
export class PresentState {
  constructor(
    private readonly objects: ReadonlyMap<Kind, ReadonlyMap<string, PresentObject>>,
    readonly nodes: readonly Schemas['NodeView'][],
  ) {}

  find(kind: Kind, identity: string): PresentObject | null {
    return this.objects.get(kind)?.get(identity) ?? null;
  }

  all(kind: Kind): readonly (readonly [string, PresentObject])[] {
    return [...(this.objects.get(kind) ?? [])];
  }

  nodeNamed(nameOrId: string): Schemas['NodeView'] | null {
    return this.nodes.find(({ id, name }) => name === nameOrId || id === nameOrId) ?? null;
  }
}
