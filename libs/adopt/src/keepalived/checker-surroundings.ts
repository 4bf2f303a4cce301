import type { Timing } from './timing.js';

/** What a checker inherits from its real server. */
export interface CheckerSurroundings {
  readonly timing: Timing;
  readonly address: string;
  readonly port: number;
  readonly virtualHost: string | undefined;
}
