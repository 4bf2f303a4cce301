import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { fetchChallenge } from '#libs/acme';
import { documentOf } from '../testing/machine-rig.js';
import { ChallengeListener } from './challenge-listener.js';

const thumbprint = 't'.repeat(43);
const challenges = { acmeThumbprint: thumbprint, domains: ['panel.test'] };

it('answers challenges once its port is free, only for its domains, and leaves the port to nginx', async () => {
  const other = createServer().listen(0, '127.0.0.1');
  await once(other, 'listening');
  const { port } = other.address() as AddressInfo;
  const listener = new ChallengeListener(port);
  onTestFinished(async () => {
    await listener.reconcile(null);
  });
  const ask = (name: string): ReturnType<typeof fetchChallenge> =>
    fetchChallenge(name, '127.0.0.1', { thumbprint, port, signal: new AbortController().signal });
  const document = documentOf(1, { sections: { challenges } });

  expect((await listener.reconcile(document)).failures[0]?.message).toContain('EADDRINUSE');
  await once(other.close(), 'close');
  expect((await listener.reconcile(document)).failures).toEqual([]);
  expect(await ask('panel.test')).toEqual({ status: 200, isCorrect: true });
  expect(await ask('other.test')).toEqual({ status: 404, isCorrect: false });

  await listener.reconcile(documentOf(2, { sections: { challenges, sites: { served: [] } } }));
  expect(await ask('panel.test')).toBeNull();
});
