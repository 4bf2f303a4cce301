import { setTimeout as sleep } from 'node:timers/promises';
import { type Dialer, pingOnce, type PingOutcome } from '#libs/checks';
import { AGENT_PORT } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import { ownAddresses } from '#libs/host';

const TIMEOUT_MS = 1000;
const QUICK = { pausesMs: [0, 100], timeoutMs: 200 };

/** Whether the host replies to one ping within a second. */
export const answersPing = async (dialer: Pick<Dialer, 'ping'>, address: string): Promise<boolean> =>
  (await pingOnce(dialer, address, TIMEOUT_MS)) === 'answered';

/** The kernel accepts or refuses the connection, even if the agent hangs or is gone. */
const answersOnAgentPort = (dialer: Pick<Dialer, 'connect'>, address: string): Promise<boolean> =>
  dialer.connect({ address, port: AGENT_PORT, sourceAddress: null, mark: null, timeoutMs: QUICK.timeoutMs }).then(
    () => true,
    (error: unknown) => (error as NodeJS.ErrnoException).code === 'ECONNREFUSED',
  );

/**
 * Whether a node answers at none of its addresses, neither to a ping, which a firewall may drop, nor on the agent's
 * port. It decides quickly, because clients are waiting. Two kinds of address are ignored: those that this node has
 * too, such as a container bridge's, and those that it cannot send to.
 */
export async function isNodeSilent(
  dialer: Pick<Dialer, 'ping' | 'connect'>,
  addresses: readonly string[],
  own: readonly { readonly address: string }[] = ownAddresses(),
): Promise<boolean> {
  const remote = addresses.filter((address) => !own.some((one) => canonicalAddress(one.address) === address));
  const ask = async (address: string, pauseMs: number): Promise<PingOutcome> => {
    await sleep(pauseMs);
    const [outcome, isAlive] = await Promise.all([
      pingOnce(dialer, address, QUICK.timeoutMs),
      answersOnAgentPort(dialer, address),
    ]);
    return isAlive ? 'answered' : outcome;
  };
  const outcomes = await Promise.all(remote.flatMap((address) => QUICK.pausesMs.map((ms) => ask(address, ms))));
  return outcomes.includes('unanswered') && !outcomes.includes('answered');
}
