import { codeOf } from '../probes/failure.js';
import type { Dialer } from '../probes/wire/dialer.js';

const NO_ANSWER = new Set(['ETIMEDOUT', 'EHOSTUNREACH']);

/** `unsent` means that this node itself failed, for example because it has too many open files. */
export type PingOutcome = 'answered' | 'unanswered' | 'unsent';

export async function pingOnce(dialer: Pick<Dialer, 'ping'>, address: string, timeoutMs: number): Promise<PingOutcome> {
  try {
    await dialer.ping({ address, port: 0, sourceAddress: null, mark: null, timeoutMs });
    return 'answered';
  } catch (error) {
    return NO_ANSWER.has(codeOf(error)) ? 'unanswered' : 'unsent';
  }
}
