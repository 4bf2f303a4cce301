import { Injectable } from '@nestjs/common';
import type { HoldingView } from './holding.dto.js';

/** What each node currently holds, by node id. */
export type Holdings = ReadonlyMap<string, readonly HoldingView[]>;

/** Gives the views of nodes access to what each node holds. That is known to a later layer, which registers here. */
@Injectable()
export class NodeHoldings {
  private source: (() => Holdings) | null = null;

  register(source: () => Holdings): void {
    this.source = source;
  }

  read(): Holdings {
    if (this.source === null) throw new Error('No module has registered what the nodes hold');
    return this.source();
  }
}
