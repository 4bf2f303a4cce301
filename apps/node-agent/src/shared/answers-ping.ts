import { setTimeout as sleep } from 'node:timers/promises';
import type { Dialer } from '#libs/checks';

const TIMEOUT_MS = 1000;
const QUICK = { pauseMs: 100, timeoutMs: 200 };

/** Whether the host replies to one ping, by default within a second. */
export const answersPing = (dialer: Pick<Dialer, 'ping'>, address: string, timeoutMs = TIMEOUT_MS): Promise<boolean> =>
  dialer.ping({ address, port: 0, sourceAddress: null, mark: null, timeoutMs }).then(
    () => true,
    () => false,
  );

/** Whether a node of the cluster replies to one of two pings. For decisions that clients are waiting for. */
export async function answersPingAtOnce(dialer: Pick<Dialer, 'ping'>, address: string): Promise<boolean> {
  const ping = (): Promise<boolean> => answersPing(dialer, address, QUICK.timeoutMs);
  return (await Promise.all([ping(), sleep(QUICK.pauseMs).then(ping)])).includes(true);
}
