import type { DirectorVirtualService, MachineState } from '#libs/contracts';
import type { MachinePart, PartResult } from '../../machine-state/part.js';
import type { DirectorDocument } from './table/ipvs-table.part.js';

/** A component that watches services and depends only on the document. */
export interface ServiceWatch {
  sync(services: readonly DirectorVirtualService[]): void;
}

const NOTHING: PartResult = { aim: '', steps: [], failures: [] };

/**
 * Passes document changes to the components that watch services. This part runs before the IPVS table is updated, so
 * that pool decisions can use the state that those components have stored.
 */
export class WatchesPart implements MachinePart {
  readonly id = 'service-watches';
  readonly name = 'service watches';
  private director: DirectorDocument | null = null;

  constructor(private readonly watches: readonly ServiceWatch[]) {}

  reconcile(document: MachineState | null): Promise<PartResult> {
    const director = document?.director ?? null;
    if (director !== this.director) for (const watch of this.watches) watch.sync(director?.virtualServices ?? []);
    this.director = director;
    return Promise.resolve(NOTHING);
  }
}
