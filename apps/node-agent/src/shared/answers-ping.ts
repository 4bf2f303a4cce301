import { setTimeout as sleep } from 'node:timers/promises';
import { type Dialer, pingOnce, type PingOutcome } from '#libs/checks';
import { canonicalAddress } from '#libs/domain';
import { ownAddresses } from '#libs/host';

const TIMEOUT_MS = 1000;
const QUICK = { pausesMs: [0, 100], timeoutMs: 200 };

/** Whether the host replies to one ping within a second. */
export const answersPing = async (dialer: Pick<Dialer, 'ping'>, address: string): Promise<boolean> =>
  (await pingOnce(dialer, address, TIMEOUT_MS)) === 'answered';

/**
 * Whether a node answers no ping at any of its addresses. It decides quickly, because clients are waiting. Two kinds of
 * address are ignored: those that this node has too, such as a container bridge's, and those that it cannot send to.
 */
export async function isNodeSilent(
  dialer: Pick<Dialer, 'ping'>,
  addresses: readonly string[],
  own: readonly { readonly address: string }[] = ownAddresses(),
): Promise<boolean> {
  const remote = addresses.filter((address) => !own.some((one) => canonicalAddress(one.address) === address));
  const ping = (address: string): Promise<PingOutcome>[] =>
    QUICK.pausesMs.map((ms) => sleep(ms).then(() => pingOnce(dialer, address, QUICK.timeoutMs)));
  const outcomes = await Promise.all(remote.flatMap(ping));
  return outcomes.includes('unanswered') && !outcomes.includes('answered');
}
