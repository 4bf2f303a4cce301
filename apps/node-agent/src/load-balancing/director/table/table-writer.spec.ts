import { describe, expect, it } from 'vitest';
import type { IpvsRealServer, IpvsService } from '#libs/domain';
import type { IpvsPort } from '#libs/host';
import { planTable, renderStep } from '#libs/ipvs';
import { systemClock } from '../../../shared/clock.js';
import type { KernelView } from './kernel-view.js';
import type { Ownership } from './ownership.js';
import { TableWriter } from './table-writer.js';

const server = (address: string, weight: number): IpvsRealServer => ({
  address,
  port: 80,
  config: { forwardingMethod: 'direct-routing', tunnel: null, weight, upperThreshold: 0, lowerThreshold: 0 },
});
const service = (...realServers: IpvsRealServer[]): IpvsService => ({
  key: { kind: 'address', protocol: 'tcp', address: '10.0.0.100', port: 80 },
  config: { scheduler: 'rr', schedulerFlags: [], persistence: null, onePacket: false },
  realServers,
});

/** Returns the commands that were sent to the kernel, each with the milliseconds that were waited before it. */
async function told(desired: IpvsService[], observed: IpvsService[]): Promise<string[]> {
  let ms = 0;
  const lines: string[] = [];
  const writer = new TableWriter({
    ipvs: {
      apply: (steps) => {
        lines.push(...steps.map((step) => `${ms} ${renderStep(step).join(' ')}`));
        return Promise.resolve({ applied: steps.length, failures: [] });
      },
    } as Partial<IpvsPort> as IpvsPort,
    ownership: { claim: () => Promise.resolve() } as unknown as Ownership,
    view: { recordSteps: () => undefined } as unknown as KernelView,
    clock: { ...systemClock, sleep: (waitMs) => Promise.resolve(void (ms += waitMs)) },
  });
  await writer.applyGently(planTable(desired, observed, { owns: () => true }));
  return lines.map((line) => line.replace(/ -g| -x 0| -y 0/g, ''));
}

describe('applyGently', () => {
  it('lets the open connections of a server finish before it removes the server', async () => {
    const [one, two, next] = [server('10.0.0.1', 1), server('10.0.0.2', 1), server('10.0.0.3', 1)];
    expect(await told([service(one, next)], [service(one, two)])).toEqual([
      '0 -a -t 10.0.0.100:80 -r 10.0.0.3:80 -w 1',
      '0 -e -t 10.0.0.100:80 -r 10.0.0.2:80 -w 0',
      '1000 -d -t 10.0.0.100:80 -r 10.0.0.2:80',
    ]);
  });

  it('does not wait for a server without traffic, or when the whole service is removed', async () => {
    const [one, drained] = [server('10.0.0.1', 1), server('10.0.0.2', 0)];
    expect(await told([service(one)], [service(one, drained)])).toEqual(['0 -d -t 10.0.0.100:80 -r 10.0.0.2:80']);
    expect(await told([], [service(one)])).toEqual(['0 -D -t 10.0.0.100:80']);
  });
});
