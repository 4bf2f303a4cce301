import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { ServiceProbes } from './service-probes.js';

it('reports whether a service accepts connections, and never connects to an external server', async () => {
  let [nowMs, connectionCount] = [0, 0];
  const server = createServer((connection) => {
    connectionCount += 1;
    connection.destroy();
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const place = { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
  const probes = new ServiceProbes({ monotonicMs: () => nowMs });
  const probeAfter = (ms: number) => () => {
    nowMs += ms;
    probes.probeInBackground([
      { serviceId: 'own', ...place, isProbed: true },
      { serviceId: 'external', ...place },
    ]);
    return probes.report().databaseSockets;
  };
  await expect.poll(probeAfter(0)).toEqual([{ serviceId: 'own', isReachable: true }]);
  await expect.poll(() => connectionCount).toBe(1);
  await once(server.close(), 'close');
  await expect.poll(probeAfter(10_000)).toEqual([{ serviceId: 'own', isReachable: false }]);
  await once(server.listen(place.port, place.host), 'listening');
  await expect.poll(probeAfter(1000)).toEqual([{ serviceId: 'own', isReachable: true }]);
});
