import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { createServer } from 'node:tls';
import { expect, it } from 'vitest';
import { createCa, issueServerCertificate } from '#libs/pki';
import { visitHttps } from './visit-https.js';

it.each([
  ['other.example', 0, 'down', 'another name'],
  ['shop.example', 30, 'down', 'expired on'],
  ['shop.example', 0, 'unknown', 'does not trust'],
])('judges a certificate for %s that is %i days old as %s', async (name, age, state, reason) => {
  const now = new Date(Date.now() - age * 86_400_000);
  const ca = await createCa({ clusterId: 'test', now, years: 1 });
  const own = await issueServerCertificate({ ...ca, dnsNames: [name], ipAddresses: [], now, days: 2 });
  const server = createServer({ cert: own.certificatePem, key: own.keyPem }, (socket) => socket.destroy());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const visit = await visitHttps({ virtualIp: '127.0.0.1', domain: 'shop.example', port, ownAddresses: [] });
  server.close();
  expect(visit).toEqual({ state, reason: expect.stringContaining(reason) as string });
});
