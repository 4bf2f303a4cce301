import type { Command } from 'commander';
import type { Schemas } from '#libs/api-client';
import { UsageError } from '../../exit-codes.js';

export interface TieBreakerOptions {
  readonly tieBreaker?: string;
  readonly acceptSplitBrain?: boolean;
}

export const withTieBreaker = (command: Command): Command =>
  command
    .option('--tie-breaker <router>', 'without a witness, let the node that still reaches this address take over')
    .option('--accept-split-brain', 'accept that both nodes write if they reach the router but not each other');

/** Returns the chosen tie-breaker, if any. Throws unless its risk was accepted. */
export function readTieBreaker({
  tieBreaker,
  acceptSplitBrain,
}: TieBreakerOptions): Schemas['TieBreakerSpec'] | undefined {
  if (tieBreaker === undefined) return undefined;
  if (acceptSplitBrain === true) return { routerAddress: tieBreaker, acceptsSplitBrain: true };
  throw new UsageError(
    'If both nodes reach the router but not each other, both will write, and the writes of one are lost. A witness has no such risk. To accept it, add --accept-split-brain.',
  );
}
