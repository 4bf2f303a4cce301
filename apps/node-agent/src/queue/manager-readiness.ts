import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { get } from 'node:https';
import { json } from 'node:stream/consumers';
import { z } from 'zod';
import { managerServerName } from '#libs/pki';
import type { Membership } from '../identity/identity.js';

const ANSWER_MS = 3000;
const ready = z.object({ status: z.literal('ready') });

/** Whether the cluster's manager at this address says that it is active and connected to its Redis. */
export async function isManagerReady({ clusterId, caPem, endpoints }: Membership, address: string): Promise<boolean> {
  const call = get({
    host: address,
    port: endpoints.apiPort,
    path: '/readyz',
    agent: false,
    servername: managerServerName(clusterId),
    ca: caPem,
    signal: AbortSignal.timeout(ANSWER_MS),
  }).on('error', () => undefined);
  try {
    const [answer] = (await once(call, 'response')) as [IncomingMessage];
    return ready.safeParse(await json(answer)).success;
  } catch {
    return false;
  }
}
