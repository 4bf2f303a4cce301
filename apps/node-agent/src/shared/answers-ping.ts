import type { Dialer } from '#libs/checks';

const TIMEOUT_MS = 1000;

/** Whether the host replies to one ping within a second. */
export const answersPing = (dialer: Pick<Dialer, 'ping'>, address: string): Promise<boolean> =>
  dialer.ping({ address, port: 0, sourceAddress: null, mark: null, timeoutMs: TIMEOUT_MS }).then(
    () => true,
    () => false,
  );
