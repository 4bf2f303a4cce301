import { request } from 'node:http';
import { networkInterfaces } from 'node:os';
import { messageOf } from '#libs/errors';

export const TIMEOUT_MS = 5000;

export const VISIT_STATES = ['up', 'down', 'unknown'] as const;

export interface Visit {
  readonly state: (typeof VISIT_STATES)[number];
  readonly reason: string;
}

interface VisitedSite {
  /** How the result names the host that makes the request. */
  readonly from?: string;
  readonly virtualIp: string;
  readonly domain: string;
  /** The HTTP port. Only tests use one other than 80. */
  readonly port?: number;
  readonly ownAddresses?: readonly string[];
}

/** Fetches a site from this host through its virtual IP, as a visitor would, and reports the result. */
export async function visit({
  virtualIp,
  domain,
  port = 80,
  from = 'this host',
  ownAddresses = addressesHere(),
}: VisitedSite): Promise<Visit> {
  if (ownAddresses.includes(virtualIp)) {
    return {
      state: 'unknown',
      reason: `${virtualIp} is on ${from}, which therefore cannot see what visitors get. Test from another host too.`,
    };
  }
  const begunMs = performance.now();
  const status = await new Promise<number | string>((resolve) => {
    const asked = request({
      host: virtualIp,
      port,
      path: '/',
      agent: false,
      timeout: TIMEOUT_MS,
      headers: { host: domain, connection: 'close' },
    });
    asked.once('response', (answer) => {
      answer.destroy();
      resolve(answer.statusCode ?? 0);
    });
    asked.once('timeout', () => asked.destroy(new Error(`no answer within ${TIMEOUT_MS / 1000} s`)));
    asked.once('error', (error) => resolve(messageOf(error)));
    asked.end();
  });
  const what = `${domain} through ${virtualIp}, from ${from}`;
  return typeof status === 'number'
    ? {
        state: status < 500 ? 'up' : 'down',
        reason: `${what}: ${status} after ${Math.round(performance.now() - begunMs)} ms.`,
      }
    : { state: 'down', reason: `${what}: ${status}. Can ${from} reach that address at all?` };
}

export const addressesHere = (): string[] =>
  Object.values(networkInterfaces()).flatMap((entries) => (entries ?? []).map(({ address }) => address));
