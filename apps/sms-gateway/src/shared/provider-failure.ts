import type { MessageReceipt } from '#libs/contracts';
import { oneLine } from './one-line.js';

type Explanation = Pick<MessageReceipt, 'reason' | 'providerFailure'>;
type ProviderFailure = NonNullable<MessageReceipt['providerFailure']>;

/** Describes a provider's final state and error code, both for the message's history and for the client's receipt. */
export function describeFailure(state: string, error: string | null): Explanation {
  const code = error === null || /^0*$/.test(error) ? '' : error;
  return {
    reason: `the provider says ${state}${code === '' ? '' : `, code ${code}`}`,
    // The code is a single word in the text of an SMPP receipt.
    providerFailure: { state: oneLine(state), code: /^\w+/.exec(oneLine(code))?.[0] ?? null },
  };
}

/** Releases 0.2 and 0.3 stored a provider's failure only as this sentence. */
const RELEASED_REASON = /^the provider says ([^,]+)(?:, code (\w+))?/;

/** Returns the failure that a provider's receipt reported, or null if there was none. */
export function providerFailureOf({ providerFailure, reason }: Explanation): ProviderFailure | null {
  if (providerFailure !== undefined) return providerFailure;
  const [, state, code = null] = RELEASED_REASON.exec(reason ?? '') ?? [];
  return state === undefined ? null : { state, code };
}
